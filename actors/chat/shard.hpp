#pragma once

#include "actors/alarm.hpp"
#include "actors/core/shard/shard.hpp"
#include "actors/directory.hpp"

#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <optional>

namespace parley {

/// Carries out what core::shard decides: spawns, monitors and ends the actors of a shard.
struct shard_host {
  using room = room_actor;
  using inbox = inbox_actor;
  using keeper = keeper_actor;
  using relay = relay_actor;

  shard_actor::pointer self;
  shard_id id{};
  directory_ptr dir{};
  writer_id reader{};

  room_actor wake(conversation_id x, life as);
  inbox_actor wake(user_id x, life as);
  keeper_actor wake(keeper_id x, life as);
  relay_actor begin_relay(life as);

  template <class Handle, class Event>
  void send(const Handle& to, Event&& what) {
    caf::anon_send(to, std::forward<Event>(what));
  }

  void send(const room_actor& to, room_event&& what);
  void send(const inbox_actor& to, inbox_event&& what);

  template <class Handle>
  void retire(const Handle& x) {
    self->demonitor(x.address());
    self->send(x, parley::retire{});
  }

  template <class Handle>
  void kill(const Handle& x) {
    self->demonitor(x.address());
    self->send_exit(x, caf::exit_reason::kill);
  }

  void kill(const relay_actor& x);
  void fence(writer_id x);
  void send_on(node_id leader, node_mails&& what);
  void resync(const unsure& what);
  writer_id next_writer();
  moment now() const;
  void carry(actions&& what);
};

/// One slice of the id space. core::shard decides, this carries.
///
/// Lifecycle: spawned by the composition root, lives as long as the node. A room or inbox that
/// fails or crashes is fenced at the journal, then the next event wakes another. What was in the
/// mailbox of one that crashed is lost; its sessions answer those requests with `retry`
/// (limits::answer_within). With the leadership all of them end.
struct shard_state {
  static constexpr const char* name = "shard";

  explicit shard_state(shard_actor::pointer self_ptr) : self(self_ptr), host{self_ptr} {
    // nop
  }

  void start(shard_id id, directory_ptr dir);

  /// Hands mail to the core.
  template <class Mails>
  void forward(Mails& x) {
    core->forward(x);
    say_who_is_awake();
    if (core->may_have_new_deadline())
      arm_timer();
  }

  void handle(const leads& x);
  void handle(const relinked& x);
  void handle(const unsure& x);
  void handle(const reachable& x);
  void handle(const rows& x);
  void handle(const writer_failed& x);
  void handle(const fenced& x);
  void handle(tick x);
  template <class Wake>
  void arm(const Wake& x);
  template <class Done>
  void done(const Done& x);
  void crashed(const caf::actor_addr& who);

  shard_report report() const;
  actors_report show_actors(const ask_actors& which);

  /// Rooms and inboxes that are awake.
  size_t rooms_awake() const noexcept {
    return core->awake_rooms().size();
  }

  size_t inboxes_awake() const noexcept {
    return core->awake_inboxes().size();
  }

  void describe_stall(caf::mailbox_element&, core::stall& out) const {
    out.of = std::to_string(host.id.value);
  }

  shard_actor::pointer self;
  shard_host host;
  std::optional<core::shard<shard_host>> core;

private:
  void arm_timer();
  void say_who_is_awake();

  alarm alarm_;
};

/// Spawned by the composition root.
shard_actor::behavior_type shard(self_of<shard_actor, shard_state> self, shard_id id,
                                 directory_ptr dir);

} // namespace parley
