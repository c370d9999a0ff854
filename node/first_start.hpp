#pragma once

#include "node/node_network.hpp"
#include "node/secrets/cluster_keys.hpp"
#include "persistence/store.hpp"

namespace parley {

/// Settles under which number a node of a cluster starts, and changes `options` if that is another
/// one than --node. With an empty disk it asks the other nodes first (core/cluster/newcomer.hpp):
/// once, or with --replace-lost until there is an answer or a signal to stop. Writes nothing.
status settle_number(const store& disk, node_network& network, const key_list& cluster_keys,
                     node_options& options);

/// Asks the other nodes once more, for a restored founder that waits. Returns their incarnation
/// if they run and await this node. Ends the process if they refuse its disk.
incarnation ask_running_founders(node_network& network, const key_list& cluster_keys,
                                 node_options options);

/// Gives `secrets` the identity of the node's first start, if its keys are of the same cluster: the
/// node has had one of them, or another node with one of them knows this disk. Writes nothing.
status recognize_cluster(const store& disk, node_network& network, cluster_secrets& secrets);

} // namespace parley
