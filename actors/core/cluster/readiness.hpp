#pragma once

#include "actors/core/cluster/cluster_health.hpp"
#include "schema/ids.hpp"

#include <atomic>
#include <bitset>
#include <chrono>
#include <string>

namespace parley::core {

/// What a node knows about its cluster at one moment.
struct cluster_seen {
  std::bitset<group_count> leaderless; ///< By group.
  health_verdict health;
  std::chrono::seconds uptime{};
  bool awaits_format = false; ///< All nodes can read a later format than the agreed one.
};

/// Decides whether a node of a cluster should get clients. A node that is not cut off reaches every
/// leader that the others reach. So its shards without a leader have none for any node, and a
/// balancer that dropped all nodes would stop the other shards too. Any thread may use it.
class readiness {
public:
  /// Returns an empty text if the node is ready. After its start it is when all groups have
  /// leaders, or after limits::ready_with_some_after. From then on it is unless its clock is wrong,
  /// it is cut off from some leader, or no shard has one.
  std::string why_not(const cluster_seen& x);

  /// Returns an empty text only if its clock is right, and all groups have leaders. Soon after its
  /// start, either function also waits for the format: a new cluster has leaders before features.
  static std::string why_not_all(const cluster_seen& x);

private:
  std::atomic<bool> started_{false};
};

} // namespace parley::core
