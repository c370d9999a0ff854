#include "actors/chat/shard.hpp"

#include "actors/actor_info.hpp"
#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>

namespace parley {

namespace {

/// A user's own requests and small conversations do not wait behind a crowd. Acknowledgements do:
/// most of them come from that crowd.
urgency urgency_of(const inbox_event& x) {
  if (is_slow(x))
    return urgency::low;
  auto asked = std::get_if<requests>(&x);
  auto is_ack = [](const request& y) { return std::holds_alternative<wire::ack>(y.body); };
  auto waited_for = asked != nullptr
                      ? !std::ranges::all_of(asked->items, is_ack)
                      : std::holds_alternative<new_messages>(x) || std::holds_alternative<show>(x);
  return waited_for ? urgency::high : urgency::usual;
}

/// The shard has spawned the receiver, so its type is known.
template <class Handle, class Event>
void send_to_resident(const Handle& to, Event&& what, urgency how) {
  auto letter =
    caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, std::forward<Event>(what));
  static_cast<observed<typename Handle::base>*>(caf::actor_cast<caf::abstract_actor*>(to))
    ->enqueue(std::move(letter), how);
}

} // namespace

// -- what the core wants done ---------------------------------------------------------

room_actor shard_host::wake(conversation_id x, life as) {
  auto result = spawn_room(self, x, as, dir);
  self->monitor(result);
  return result;
}

inbox_actor shard_host::wake(user_id x, life as) {
  auto result = spawn_inbox(self, x, as, dir);
  self->monitor(result);
  return result;
}

keeper_actor shard_host::wake(keeper_id x, life as) {
  auto result = spawn_keeper(self, x, as, dir);
  self->monitor(result);
  return result;
}

relay_actor shard_host::begin_relay(life as) {
  auto result = spawn_relay(self, id, as, dir);
  self->link_to(result);
  return result;
}

void shard_host::send(const room_actor& to, room_event&& what) {
  send_to_resident(to, std::move(what), urgency::usual);
}

void shard_host::send(const inbox_actor& to, inbox_event&& what) {
  auto how = urgency_of(what);
  send_to_resident(to, std::move(what), how);
}

void shard_host::kill(const relay_actor& x) {
  self->unlink_from(x);
  self->send_exit(x, caf::exit_reason::kill);
}

void shard_host::fence(writer_id x) {
  self->send(dir->journals[id.value], parley::fence{x});
}

void shard_host::send_on(node_id leader, node_mails&& what) {
  send_to_peer(*dir, leader, std::move(what));
}

void shard_host::resync(const unsure& what) {
  tell_routers(*dir, what);
  for (auto& x : dir->shards)
    self->send(x, what);
}

writer_id shard_host::next_writer() {
  return dir->next_writer();
}

moment shard_host::now() const {
  return now_of(self, *dir);
}

void shard_host::carry(actions&& what) {
  parley::carry(self, *dir, reader, std::move(what));
}

// -- events -----------------------------------------------------------------------------

void shard_state::start(shard_id id, directory_ptr dir) {
  host.id = id;
  host.reader = dir->next_writer();
  host.dir = std::move(dir);
  core.emplace(id, host.dir->self, host);
}

void shard_state::handle(const leads& x) {
  if (core->route().leading())
    host.dir->meters.jobs.remove(host.id);
  core->follow(x.leader, x.epoch);
  core->follow_search(rules_of_rooms(*host.dir).backfill_level());
  host.dir->key_expiries[host.id.value] = core->first_key_expiry();
  hand_to_dispatcher(*host.dir, {shard_led{host.id, core->route().leading()}});
  arm_timer();
}

void shard_state::handle(const relinked& x) {
  core->relinked(x.peer);
}

void shard_state::handle(const unsure& x) {
  core->tell_inboxes(x);
}

void shard_state::handle(const reachable& x) {
  core->tell_inboxes(x);
}

void shard_state::handle(const rows& x) {
  auto rules = rules_of_rooms(*host.dir);
  core->take(x, rules.keep, rules.format);
  if (x.token == core::expiry_sweep::token)
    host.dir->key_expiries[host.id.value] = core->first_key_expiry();
  arm_timer();
}

void shard_state::handle(const writer_failed& x) {
  core->failed(x.writer);
}

void shard_state::handle(const fenced& x) {
  core->fenced(x.writer);
  arm_timer();
}

template <class Done>
void shard_state::done(const Done& x) {
  core->done(x.id, x.handled, x.failed, x.timer);
  arm_timer();
}

void shard_state::crashed(const caf::actor_addr& who) {
  using kind = core::shard<shard_host>::kind;
  auto what = core->crashed([&who](const auto& x) { return x.address() == who; });
  if (what != kind::none)
    host.dir->meters.add(counted::crashes);
  if (what == kind::room)
    log::error("event=room-crashed shard={}", host.id.value);
  else if (what == kind::inbox)
    log::error("event=inbox-crashed shard={}", host.id.value);
  else if (what == kind::keeper)
    log::error("event=keeper-crashed shard={}", host.id.value);
}

void shard_state::say_who_is_awake() {
  auto& said = host.dir->awake[host.id.value];
  said.rooms.store(static_cast<uint32_t>(rooms_awake()), std::memory_order_relaxed);
  said.inboxes.store(static_cast<uint32_t>(inboxes_awake()), std::memory_order_relaxed);
}

// -- timers -------------------------------------------------------------------------------

template <class Wake>
void shard_state::arm(const Wake& x) {
  core->arm(x.id, x.at);
  arm_timer();
}

void shard_state::handle(tick x) {
  core->follow_search(rules_of_rooms(*host.dir).backfill_level());
  if (x.skipped || alarm_.rings(steady_now_of(self)))
    core->step(x);
  arm_timer();
}

void shard_state::arm_timer() {
  say_who_is_awake();
  auto next = core->next_deadline();
  if (next == never)
    return;
  auto now = steady_now_of(self);
  auto grain = limits::timer_grain;
  alarm_.set(self, (std::max(next, now) / grain + 1) * grain, now, tick{});
}

// -- being asked ----------------------------------------------------------------------

shard_report shard_state::report() const {
  auto& route = core->route();
  return {host.id, route.leader(), route.epoch(), static_cast<uint32_t>(rooms_awake()),
          static_cast<uint32_t>(inboxes_awake())};
}

actors_report shard_state::show_actors(const ask_actors& which) {
  actors_report result;
  if (which.is_for_all())
    result.items.reserve(rooms_awake() + inboxes_awake() + 1);
  auto add = [this, &result](std::string_view kind, auto id, const auto& who) -> actor_info& {
    auto& added = result.items.emplace_back(info_of(kind, who, in_hex(id), who->id()));
    if (added.wait.shards == 0)
      added.wait.shards = actor_wait::bit_of(host.id);
    return added;
  };
  core->awake_rooms().for_each([&](conversation_id id, const auto& x) {
    if (x.who && (which.is_for_all() || id == which.room))
      add("room", id, x.who);
  });
  core->awake_inboxes().for_each([&](user_id id, const auto& x) {
    if (x.who && (which.is_for_all() || id == which.user))
      add("inbox", id, x.who).user = id;
  });
  core->awake_keepers().for_each([&](keeper_id id, const auto& x) {
    if (x.who && which.is_for_all())
      add("state_writer", id, x.who);
  });
  if (core->relay() && which.is_for_all())
    result.items.push_back(info_of("outbox_relay", core->relay(),
                                   "shard " + std::to_string(host.id.value), host.id.value));
  return result;
}

shard_actor::behavior_type shard(self_of<shard_actor, shard_state> self, shard_id id,
                                 directory_ptr dir) {
  self->state.start(id, std::move(dir));
  self->set_down_handler([self](const caf::down_msg& x) { self->state.crashed(x.source); });
  describe_stalls_of(self);
  return take_letters(
    self,
    // What comes most, first: that is the order in which a message is matched.
    [](auto self, room_mails& x) { self->state.forward(x); },
    [](auto self, inbox_mails& x) { self->state.forward(x); },
    [](auto self, relay_mail& x) { self->state.forward(x); },
    [](auto self, tell& x) { self->state.forward(x); },
    [](auto self, arrived_mails& x) { self->state.forward(x); },
    [](auto self, const wake_room& x) { self->state.arm(x); },
    [](auto self, const wake_inbox& x) { self->state.arm(x); },
    [](auto self, tick x) { self->state.handle(x); },
    [](auto self, const room_done& x) { self->state.done(x); },
    [](auto self, const inbox_done& x) { self->state.done(x); },
    [](auto self, const wake_keeper& x) { self->state.arm(x); },
    [](auto self, const keeper_done& x) { self->state.done(x); },
    [](auto self, const writer_failed& x) { self->state.handle(x); },
    [](auto self, const leads& x) { self->state.handle(x); },
    [](auto self, const relinked& x) { self->state.handle(x); },
    [](auto self, const reachable& x) { self->state.handle(x); },
    [](auto self, const unsure& x) { self->state.handle(x); },
    [](auto self, const fenced& x) { self->state.handle(x); },
    [](auto self, const rows& x) { self->state.handle(x); },
    [](auto self, const ask_report&) { answer_query(self, self->state.report()); },
    [](auto self, const ask_actors& x) { answer_query(self, self->state.show_actors(x)); },
    [](auto self, const command& x) {
      answer_query(self, outcome{x.ticket, ec::none, self->state.core->describe()});
    });
}

} // namespace parley
