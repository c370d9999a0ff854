#pragma once

#include "schema/peer/cluster_map.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

// Which nodes hold which group: rendezvous hashing (Thaler and Ravishankar
// 1998), over zones when there are any, so that a node that comes or goes moves
// little more than its own share. Pure functions of the map: nothing is drawn.

namespace parley::core {

/// No node is in the zone without a name.
inline bool is_in_zone(const cluster_node& x, std::string_view zone) {
  return !zone.empty() && x.zone == zone;
}

/// These count for more than the scores, and for less than the spread over zones.
struct favourites {
  std::string_view zone{}; ///< It gets a replica.
  node_id node{};
};

/// The nodes for `group`: first `keep`, in its order, then those that score
/// highest for it, each from a zone that has fewest so far. Nodes that leave are
/// not taken. Fewer than `replicas` if there are no more.
std::vector<node_id> place(uint64_t group, const std::vector<cluster_node>& nodes, size_t replicas,
                           std::vector<node_id> keep = {}, favourites favoured = {});

/// Who stands first in a group shall lead it: passes that on from nodes that
/// lead much to nodes that lead less, until nobody leads two more than a node
/// that could take one over. Nodes of the preferred zone stand before all others.
/// Every group has nodes.
void share_leaders(cluster_map& map);

} // namespace parley::core
