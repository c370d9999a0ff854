#pragma once

#include "actors/cluster/connector.hpp"
#include "node/node_network.hpp"
#include "node/options/options.hpp"
#include "node/secrets/cluster_keys.hpp"
#include "persistence/store.hpp"
#include "schema/rows/effect.hpp"

#include <memory>
#include <string>
#include <vector>

namespace parley {

/// What a node of a cluster begins with.
struct cluster_start {
  cluster_map map;           ///< The last that it knew.
  uint64_t disk = 0;         ///< As in record::node_identity.
  uint64_t founded_with = 0; ///< Likewise.
};

/// Whether the data directory behind `disk` is that of this node of this
/// cluster, or new, and what is to be written with the first start. A founder's map
/// gets `own`. An error is one line for the operator.
status check_identity(const store& disk, const node_options& options,
                      const cluster_secrets& secrets, const incarnation& own, cluster_start& found,
                      effect& out);

/// The actors in the network of nodes: a replica for every group, and the controller, which makes
/// a peer for every other node.
class cluster {
public:
  /// Fills in `dir` what belongs to a cluster. Nothing runs before begin().
  cluster(node_network& network, const node_options& options, const cluster_secrets& secrets,
          const cluster_start& start, uint64_t life, directory_ptr dir,
          std::shared_ptr<const store> disk);

  /// Listens for other nodes and starts the clock of the groups.
  status begin();

  /// Until when the certificate for other nodes is valid; 0: there is none.
  time_us certificate_ends() const {
    return network_.certificate().ends();
  }

private:
  address here_; ///< Where other nodes find this one.
  directory_ptr dir_;
  node_network& network_;
};

} // namespace parley
