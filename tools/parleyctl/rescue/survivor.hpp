#pragma once

#include "persistence/objects/file_parts.hpp"
#include "persistence/raft/rows.hpp"
#include "persistence/store.hpp"
#include "schema/backup.hpp"
#include "schema/peer/cluster_map.hpp"

#include <filesystem>
#include <memory>
#include <span>

namespace parley::ctl::rescue {

/// One shard on a surviving disk: its rows, and the entries of its log that they lack.
struct replica_state {
  raft::index_t applied = 0; ///< The rows have all up to here, which a majority had.
  raft::index_t last = 0;
  raft::term_t last_term = 0;
  std::map<raft::index_t, effect> unapplied{};

  /// Compares as a Raft election does. A longer log of an earlier term was overruled.
  bool is_newer_than(const replica_state& other) const noexcept;

  /// Returns true if rows that have applied the entry `position` show this log's entries up to it.
  bool agrees_with(const row_view& rows, raft::index_t position) const;
};

/// The data directory of a stopped node of a cluster, or a backup of one. It is only read, and no
/// node can start in it meanwhile.
struct survivor {
  /// Opens it with the one of `data_keys` that fits.
  survivor(const std::filesystem::path& dir, std::span<const std::string> data_keys);

  /// Returns nothing unless the disk has the whole shard.
  std::optional<replica_state> replica_of(shard_id shard) const;

  part_reader parts_of(const file_ref& file) const;

  std::filesystem::path directory;
  std::unique_ptr<const row_view> rows;
  std::unique_ptr<const file_store> files;
  node_id node;
  cluster_map map;
  backup_manifest origin; ///< Describes the cluster as a backup would, without time and shards.
  std::string bucket;     ///< The node's --files.
};

} // namespace parley::ctl::rescue
