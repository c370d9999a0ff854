#pragma once

#include "actors/chat/resident.hpp"
#include "actors/core/keeper/keeper.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace parley {

/// The state of a shard or a tenant. core::keeper decides, this carries.
///
/// Lifecycle: spawned by its shard on first use, and reads what is durable. It is let go like a
/// room once it has no job. Loses nothing on death: requests are refused, and orders are repeated.
struct keeper_traits {
  static constexpr const char* name = "state_writer"; // "keeper" is a file replicator's old name.
  using actor = keeper_actor;
  using core = parley::core::keeper;
  using id = keeper_id;
  using event = inbox_event;
  using wake = wake_keeper;
  using done = keeper_done;

  static void configure(core& x, const directory& dir) {
    x.keep_notices(dir.notices);
    x.run_in_cluster(!dir.replicas.empty());
  }

  static void follow_node(core& x, const directory& dir, shard_id) {
    x.follow_disk(dir.last_write.load(std::memory_order_relaxed) != ec::none);
    x.follow_format(dir.agreed_format.load(std::memory_order_relaxed));
  }

  static void choose_lane(const core&, const actions&, observed<actor::base>&) {}
};

using keeper_state = resident_state<keeper_traits>;

/// Spawned by the shard that owns `id`.
keeper_actor::behavior_type keeper(self_of<keeper_actor, keeper_state> self, keeper_id id, life as,
                                   directory_ptr dir);

} // namespace parley
