#pragma once

#include "schema/peer/cluster_map.hpp"
#include "schema/peer/file_report.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <set>

namespace parley::core {

/// Follows which nodes have the files of their shards. A leaving node may have the last copy of a
/// file, so it stays in the cluster until all others have checked theirs:
///
///   leaving nodes hold no replica --> each node recounts and fetches --> each reports the epoch
class file_watch {
public:
  using time = std::chrono::microseconds;

  /// Takes the latest report of a node, this one included. A node of an earlier build has none.
  void hear(node_id from, std::optional<file_report> x);

  void forget(node_id x);

  std::map<node_id, file_report> reports() const;

  /// Whether each node that shall hold a shard has reported the epoch of `map`. Nodes of earlier
  /// builds cannot, and are not waited for.
  bool all_have_files(const cluster_map& map) const;

  /// Returns the shards that some node shall hold and has not reported as complete.
  shard_set moving(const cluster_map& map) const;

  /// Returns the nodes that no file is expected from any more: removed ones, and leaving ones that
  /// have not been among `linked` for limits::leaving_node_gone_after. Call it regularly.
  std::set<node_id> gone(const cluster_map& map, const std::set<node_id>& linked, time now);

private:
  std::map<node_id, std::optional<file_report>> reports_;
  std::map<node_id, time> away_since_;
};

} // namespace parley::core
