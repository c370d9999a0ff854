#pragma once

#include "actors/chat/resident.hpp"
#include "actors/core/inbox/inbox.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace parley {

/// One user with activity. core::inbox decides, this carries.
///
/// Lifecycle: spawned by its shard on first use and reads what is durable.
/// Without a device for a while it is let go like a room. After a failure its
/// devices are disconnected and come back to another. Loses at most cursors,
/// so that something is delivered twice to a device that can tell.
struct inbox_traits {
  static constexpr const char* name = "inbox";
  using actor = inbox_actor;
  using core = parley::core::inbox;
  using id = user_id;
  using event = inbox_event;
  using wake = wake_inbox;
  using done = inbox_done;

  static void configure(core& x, const directory& dir) {
    x.keep_notices(dir.notices);
    x.allow_files(dir.files);
    x.rule_logins(dir.logins);
    x.sign_with(dir.token_keys);
    x.limit_strangers(dir.strangers);
    x.run_in_cluster(!dir.replicas.empty());
  }

  static void follow_node(core& x, directory& dir, shard_id shard) {
    x.follow_disk(dir.last_write.load(std::memory_order_relaxed) != ec::none);
    x.follow_load(dir.admission.is_behind(shard));
    x.follow_leader(dir.groups[shard.value].reads.led_term());
    x.follow_format(dir.agreed_format.load(std::memory_order_relaxed));
  }

  static void choose_lane(const core& x, const actions&, observed<actor::base>& self) {
    self.use_slow_lane(x.is_unused());
  }
};

using inbox_state = resident_state<inbox_traits>;

/// Spawned by the shard that owns `id`.
inbox_actor::behavior_type inbox(self_of<inbox_actor, inbox_state> self, user_id id, life as,
                                 directory_ptr dir);

} // namespace parley
