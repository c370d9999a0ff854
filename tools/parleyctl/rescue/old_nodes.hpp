#pragma once

#include "schema/peer/cluster_map.hpp"

#include <chrono>
#include <set>

namespace parley::ctl::rescue {

/// Returns the nodes of the map at whose address for other nodes something accepts a connection.
std::set<node_id> answering_nodes(const cluster_map& map, std::chrono::microseconds patience);

/// Returns the number of groups in which these nodes are a majority.
size_t majorities_of(const std::set<node_id>& nodes, const cluster_map& map);

} // namespace parley::ctl::rescue
