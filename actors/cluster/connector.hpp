#pragma once

#include "actors/directory.hpp"
#include "schema/peer/cluster_map.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace parley {

/// One try, which blocks. Null if no node answers there.
exchange_actor find_exchange(caf::actor_system& system, const address& at,
                             std::chrono::milliseconds patience);

/// Finds the exchange of another node.
///
/// Lifecycle: one per other node, detached, for it blocks: a host that is silent costs its own
/// connector some seconds, and the others nothing. Has no state; tries again every
/// limits::peer_retry until it succeeds.
struct connector_state {
  static constexpr const char* name = "connector";

  explicit connector_state(connector_actor::pointer self) : self(self) {
    // nop
  }

  void connect(peer_actor asker);

  connector_actor::pointer self;
  address to;
};

/// Spawned detached by the controller.
connector_actor::behavior_type connector(self_of<connector_actor, connector_state> self,
                                         address to);

} // namespace parley
