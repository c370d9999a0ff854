#pragma once

#include "actors/assertions.hpp"
#include "actors/carry.hpp"
#include "actors/chat/wait_tracker.hpp"
#include "actors/trace.hpp"
#include "schema/id_text.hpp"

#include <algorithm>
#include <optional>
#include <type_traits>
#include <utility>

namespace parley {

/// What an actor that lives in a shard - a room, an inbox, a keeper - does around its
/// core: hands it events, carries out its actions, arms its timer, and tells
/// the shard when it may be let go.
///
/// `Traits` names the actor's handle, core, id, event, and the messages `wake`
/// and `done` to its shard. It also has these functions:
///
///   configure(core, directory)           once, before the core starts
///   follow_node(core, directory, shard)  before every step
///   choose_lane(core, actions, actor)    after every step
template <class Traits>
struct resident_state {
  static constexpr const char* name = Traits::name;

  using pointer = observed<typename Traits::actor::base>*;

  explicit resident_state(pointer self_ptr) : self(self_ptr) {
    // nop
  }

  void start(typename Traits::id own_id, life own_life, directory_ptr directory) {
    id = own_id;
    as = own_life.writer;
    dir = std::move(directory);
    core.emplace(id, as, own_life.epoch);
    if (!dir->settings.has_copy_of(shard_of(id), own_life.epoch)) {
      core->read_settings();
      reads_settings_in = own_life.epoch;
    }
    follow_rules();
    core->share_policies(dir->policies);
    Traits::configure(*core, *dir);
    auto out = begin();
    auto now = now_of(self, *dir);
    if (!run_isolated([&] { core->start(now, out); }))
      return crash();
    carry_out(std::move(out), now);
  }

  /// Something that the shard forwarded, and counted.
  void handle(typename Traits::event& x) {
    ++handled;
    if (std::holds_alternative<tick>(x))
      armed = never;
    if (is_traced())
      trace_event(name, id, x);
    if constexpr (is_room)
      if (waits.has_reads()) [[unlikely]]
        waits.finish(x, core->open(), *self);
    step(std::move(x));
  }

  /// An answer of the journal or history, which nobody counts.
  template <class Event>
  void step(Event&& x) {
    auto out = begin();
    auto now = now_of(self, *dir);
    follow_rules();
    if constexpr (std::is_same_v<std::remove_cvref_t<Event>, committed>)
      waits.finish(x, now.steady, *self);
    else if constexpr (std::is_same_v<Event, rows>)
      waits.finish(x, *self);
    auto was_well = !core->failed();
    auto slow = false;
    if constexpr (std::is_same_v<Event, inbox_event>)
      slow = is_slow(x);
    if (!run_isolated([&] { core->step(std::forward<Event>(x), now, out); }))
      return crash();
    for (auto& y : out.parcels)
      y.slow = slow;
    if (was_well && core->failed())
      self->send(dir->shard(shard_of(id)), writer_failed{as});
    carry_out(std::move(out), now);
    if constexpr (std::is_same_v<Event, rows>) // The first ones are those that it woke with.
      if (auto epoch = std::exchange(reads_settings_in, 0); epoch != 0 && !core->failed())
        dir->settings.note_copy_of(shard_of(id), epoch);
  }

  /// Names the event. Of a client's requests it names the first, if the step has left it there.
  void describe_stall(caf::mailbox_element& message, parley::core::stall& out) const {
    out.of = in_hex(id);
    if (!message.content().match_elements<typename Traits::event>())
      return;
    auto name_of_type = [](const auto& x) { return short_name_of(typeid(x)); };
    auto& event = message.content().get_as<typename Traits::event>(0);
    auto asked = std::get_if<requests>(&event);
    out.work = asked != nullptr && !asked->items.empty()
                 ? asked->items.front().body.visit(name_of_type)
                 : event.visit(name_of_type);
  }

  pointer self;

private:
  static constexpr bool is_room = std::is_same_v<typename Traits::event, room_event>;

  /// The shard fences this writer, and the next event loads the durable state again.
  void crash() {
    self->quit(caf::sec::runtime_error);
  }

  /// What nodes have agreed on may have changed, and the webhooks.
  void follow_rules() {
    Traits::follow_node(*core, *dir, shard_of(id));
    if (auto version = dir->settings.version(); std::exchange(settings_seen, version) != version)
      core->follow(dir->settings.get());
  }

  actions begin() const {
    actions result;
    result.meters = &dir->meters;
    result.tracer = &dir->tracer;
    return result;
  }

  void carry_out(actions&& out, moment now) {
    for (auto& x : out.appends) {
      x.sent_at = now.steady;
      waits.add(x, *self);
    }
    Traits::choose_lane(*core, out, *self);
    self->show(sizeof(*self) + core->footprint(), core->open());
    if (is_traced())
      trace_actions(name, id, out);
    if (!out.loads.empty() || (is_room && !out.inboxes.empty())) [[unlikely]]
      waits.add_reads(out, steady_now_of(self), *self);
    carry(self, *dir, as, std::move(out));
    auto& shard = dir->shard(shard_of(id));
    if (core->failed() || core->idle(now)) {
      self->send(shard, typename Traits::done{id, handled, core->failed(), core->timer()});
    } else if (auto next = core->next_deadline(); next < armed) {
      armed = next;
      caf::anon_send(shard, typename Traits::wake{id, next});
    }
  }

  typename Traits::id id;
  writer_id as;
  directory_ptr dir;
  uint64_t handled = 0;
  uint64_t settings_seen = 0;
  uint64_t reads_settings_in = 0; ///< This epoch, until it has.
  std::chrono::microseconds armed = never;
  wait_tracker waits;
  std::optional<typename Traits::core> core; ///< Last, so that its cold end is not prefetched.
};

/// The behaviour that goes with it.
template <class Traits, class Self>
typename Traits::actor::behavior_type resident_behavior(Self actor) {
  describe_stalls_of(actor);
  return take_letters(
    actor, [](auto self, typename Traits::event& x) { self->state.handle(x); },
    [](auto self, const committed& x) { self->state.step(x); },
    [](auto self, rows& x) { self->state.step(std::move(x)); },
    [](auto self, retire) { self->quit(); });
}

} // namespace parley
