#pragma once

#include "actors/alarm.hpp"
#include "actors/core/shard/outbox_relay.hpp"
#include "actors/directory.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <optional>

namespace parley {

/// The outbox of one shard. core::outbox_relay decides, this carries.
///
/// Lifecycle: spawned by its shard and linked to it. Loses nothing on death:
/// the rows are on disk, and the next one takes them up.
struct relay_state {
  static constexpr const char* name = "outbox_relay";

  explicit relay_state(relay_actor::pointer self) : self(self) {
    // nop
  }

  void start(shard_id shard, life as, directory_ptr dir);
  void handle(relay_event& x);
  void handle(const committed& x);
  void handle(const rows& x);

  relay_actor::pointer self;

private:
  void carry_out(actions&& out);

  writer_id writer_;
  directory_ptr dir_;
  std::optional<core::outbox_relay> core_;
  alarm alarm_;
};

/// Spawned by `shard`.
relay_actor::behavior_type outbox_relay(self_of<relay_actor, relay_state> self, shard_id shard,
                                        life as, directory_ptr dir);

} // namespace parley
