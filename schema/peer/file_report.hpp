#pragma once

#include "schema/ids.hpp"

#include <bitset>
#include <cstdint>
#include <vector>

namespace parley {

/// One bit for each shard.
using shard_set = std::bitset<shard_count>;

/// Counts the files that the rows of one shard name and that one node does not have.
struct file_gap {
  shard_id shard;
  uint64_t missing = 0; ///< Another node may have them.
  uint64_t lost = 0;    ///< All other nodes have answered that they lack them, too.

  friend bool operator==(const file_gap&, const file_gap&) = default;
};

/// Tells which files of its shards a node has (peer.capnp's FileReport).
struct file_report {
  /// Shards whose files were all fetched, or found to be lost, since their rows came.
  shard_set complete{};

  /// The same holds for all shards of the node, by a check that began after the leaving nodes of
  /// the map with this epoch had given up their replicas. 0: there was no such check.
  uint64_t epoch = 0;

  std::vector<file_gap> gaps{}; ///< Only of shards that lack files.

  friend bool operator==(const file_report&, const file_report&) = default;
};

} // namespace parley
