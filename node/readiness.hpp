#pragma once

#include "schema/ids.hpp"

#include <atomic>
#include <bitset>
#include <chrono>
#include <string>

namespace parley {

/// What a node of a cluster knows of the leaders at one moment.
struct leaders_seen {
  std::bitset<group_count> leaderless; ///< By group.
  bool reaches_others = true;
  std::chrono::seconds uptime{};
};

/// Decides whether a node of a cluster sees enough leaders to get clients. A few shards without a
/// leader are so for every node, and a balancer that dropped all nodes would stop the other shards,
/// too. Any thread.
class readiness {
public:
  /// Returns an empty text if the node is ready. After its start it is when all groups have
  /// leaders, or after limits::ready_with_most_after when most shards have. From then on it is
  /// unless it is cut off or most shards lack a leader.
  std::string why_not(const leaders_seen& x);

  /// Returns an empty text only if all groups have leaders.
  static std::string why_not_all(const leaders_seen& x);

private:
  std::atomic<bool> started_{false};
};

} // namespace parley
