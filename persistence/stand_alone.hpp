#pragma once

#include "schema/error.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/rows/effect.hpp"

#include <vector>

namespace parley {

class row_view;
class store;

/// A cluster as the store of one of its nodes describes it.
struct known_cluster {
  node_id node;
  cluster_map map; ///< Has the deployment and the key for requests, also if they were derived.
};

/// Leaves `out` empty for the store of a single node.
status read_known_cluster(const row_view& rows, std::optional<known_cluster>& out);

/// Adds to `out` the changes that the log of a group has and its rows have not. `whole` is false if
/// the rows are not all here.
status read_unapplied(const row_view& rows, group_id group, std::vector<effect>& out, bool& whole);

/// Makes the store of a node of a cluster that of a node on its own: applies what is in the
/// logs of its groups, whether the others agreed to it or not, and forgets the groups and the
/// cluster. For when these are lost; and for a copy, for two must not say what one did.
///
/// All or nothing. Refuses a store that has not got all shards, in one line for the operator.
status stand_alone(store& rows);

} // namespace parley
