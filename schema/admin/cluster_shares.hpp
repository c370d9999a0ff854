#pragma once

#include "schema/admin.hpp"

#include <map>
#include <string>
#include <utility>

// Sums over the status of a node or a cluster.

namespace parley::admin {

/// The numbers of groups that one node leads, holds, and shall hold.
struct share {
  size_t leads = 0;
  size_t holds = 0;
  size_t shall_hold = 0;
};

std::map<node_id, share> shares_of(const cluster_status& x);

/// Counts the replicas that are not yet where they shall be.
size_t to_come(const cluster_status& x);

size_t led_by_nobody(const cluster_status& x);

/// Counts the groups that each zone's loss would stop, because the map puts their majority there.
/// Leaves out zones without such a group, and one that has all nodes.
std::map<std::string, size_t> exposed_groups(const cluster_status& x);

/// Counts the rooms and the inboxes that are awake.
std::pair<uint64_t, uint64_t> awake_in(const node_status& x);

} // namespace parley::admin
