#pragma once

#include "actors/core/inbox/inbox.hpp"
#include "actors/core/keeper/keeper.hpp"
#include "actors/core/room/room.hpp"
#include "actors/core/shard/outbox_relay.hpp"
#include "actors/core/shard/shard.hpp"
#include "schema/limits/engine.hpp"
#include "tests/simulation/trouble.hpp"

#include <functional>
#include <map>
#include <memory>
#include <tuple>
#include <utility>

namespace parley::simulation {

/// Who hands over, or takes: a kind and an id.
using name = std::tuple<char, uint64_t, uint64_t>;

/// Whoever appends or loads goes by its writer.
inline name name_of(writer_id x) {
  return {'W', x.value, 0};
}

inline name name_of(shard_id x) {
  return {'S', x.value, 0};
}

/// How many lives of each room have ended otherwise than by passivation, in all simulations so far.
inline std::map<conversation_id, uint64_t> rooms_lost;

/// An operator's command on its way.
inline actions mail_of(scene::addressee to, command what) {
  actions out;
  if (auto user = std::get_if<user_id>(&to))
    out.inboxes.push_back({*user, std::move(what)});
  else
    out.rooms.push_back({std::get<conversation_id>(to), std::move(what)});
  return out;
}

/// A room or inbox, with what actors/chat/resident.hpp does around it.
template <class Core, class Id>
struct simulated_resident {
  using core_type = Core;

  simulated_resident(Id id, life as) : id(id), writer(as.writer), core(id, as.writer, as.epoch) {
    // nop
  }

  simulated_resident(const simulated_resident&) = delete;
  simulated_resident& operator=(const simulated_resident&) = delete;

  ~simulated_resident() {
    if constexpr (std::is_same_v<Id, conversation_id>)
      if (!passivated)
        ++rooms_lost[id];
  }

  Id id;
  writer_id writer;
  Core core;
  bool passivated = false;
  uint64_t handled = 0;
  std::chrono::microseconds armed = never;
};

/// An outbox relay, with what actors/chat/outbox_relay.cpp does around it.
struct simulated_relay {
  simulated_relay(shard_id id, life as) : id(id), writer(as.writer), core(id, as.writer, as.epoch) {
    // nop
  }

  shard_id id;
  writer_id writer;
  core::outbox_relay core;
  std::chrono::microseconds armed = never;
};

template <class Core, class Id>
shard_id home_of(const simulated_resident<Core, Id>& x) {
  return shard_of(x.id);
}

inline shard_id home_of(const simulated_relay& x) {
  return x.id;
}

using simulated_room = std::shared_ptr<simulated_resident<core::room, conversation_id>>;
using simulated_inbox = std::shared_ptr<simulated_resident<core::inbox, user_id>>;
using simulated_keeper = std::shared_ptr<simulated_resident<core::keeper, keeper_id>>;
using simulated_relay_ptr = std::shared_ptr<simulated_relay>;

/// A shard without actors: the product's core::shard, which decides, and its rooms, inboxes and
/// relay. `Node` has the queue between them all:
///
///   hand(from, to, what)        does it after all that was handed over between these two
///   after(time, what)           does it then
///   carry(from, writer, actions)
///   own(writer, who), disown(writer), owns(writer)   who is answered by journal and history
///   fence(shard, writer), send_on(shard, node, mails), resync(shard, unsure)
///   next_writer(), time()
template <class Node>
class simulated_shard {
public:
  using room = simulated_room;
  using inbox = simulated_inbox;
  using keeper = simulated_keeper;
  using relay = simulated_relay_ptr;

  simulated_shard(Node& node, shard_id id, node_id self)
      : core(id, self, *this), node_(node), id_(id) {
    // nop
  }

  simulated_shard(const simulated_shard&) = delete;
  simulated_shard& operator=(const simulated_shard&) = delete;

  /// Calls `f` with the core, as the actor does for each message.
  template <class F>
  void step(F f) {
    f(core);
    arm();
  }

  /// As its timer does.
  void ring() {
    armed_ = never;
    step([](auto& shard) { shard.step(tick{}); });
  }

  /// What the journal or history answers.
  template <class Ptr, class Event>
  void answer(const Ptr& x, Event&& what) {
    constexpr auto is_relay = std::is_same_v<Ptr, relay>;
    actions out;
    out.meters = meters;
    if constexpr (is_relay && std::is_same_v<std::decay_t<Event>, committed>) {
      if (what.code != ec::none)
        begin_anew(x);
      x->core.step(what, x->writer, node_.time(), out);
    } else {
      if constexpr (std::is_same_v<Ptr, inbox>) {
        x->core.follow_disk(rules.writes_fail);
        if constexpr (Node::is_in_cluster)
          x->core.follow_leader(node_.reads_of(id_).led_term());
      } else if constexpr (std::is_same_v<Ptr, keeper>) {
        x->core.follow_disk(rules.writes_fail);
        x->core.follow_format(rules.format);
      } else if constexpr (!is_relay) {
        x->core.rule(rules);
      }
      x->core.step(std::forward<Event>(what), node_.time(), out);
    }
    carry_out(x, std::move(out));
  }

  // -- what core::shard asks of its host ------------------------------------------------------

  room wake(conversation_id x, life as) {
    auto result = begin<room>(x, as);
    result->core.rule(rules);
    return result;
  }

  inbox wake(user_id x, life as) {
    auto result = begin<inbox>(x, as);
    result->core.limit_strangers(trouble::strangers);
    result->core.follow_format(rules.format);
    result->core.rest_eagerly();
    result->core.run_in_cluster(Node::is_in_cluster);
    result->core.keep_notices(rules.notices);
    return result;
  }

  keeper wake(keeper_id x, life as) {
    auto result = begin<keeper>(x, as);
    result->core.run_in_cluster(Node::is_in_cluster);
    result->core.keep_notices(rules.notices);
    return result;
  }

  relay begin_relay(life as) {
    auto result = std::make_shared<simulated_relay>(id_, as);
    node_.own(as.writer, result);
    hand_to(result, [this, result] {
      actions out;
      result->core.start(out);
      carry_out(result, std::move(out));
    });
    return result;
  }

  template <class Ptr, class Event>
  void send(const Ptr& to, Event&& what) {
    hand_to(to, [this, to, x = std::decay_t<Event>{std::forward<Event>(what)}]() mutable {
      take(to, std::move(x));
    });
  }

  template <class Ptr>
  void retire(const Ptr& x) {
    x->passivated = !x->core.failed();
    kill(x);
  }

  template <class Ptr>
  void kill(const Ptr& x) {
    hand_to(x, [this, x] { node_.disown(x->writer); });
  }

  void fence(writer_id x) {
    node_.fence(id_, x);
  }

  void send_on(node_id leader, node_mails&& what) {
    node_.send_on(id_, leader, std::move(what));
  }

  void resync(const unsure& what) {
    node_.resync(id_, what);
  }

  writer_id next_writer() {
    return node_.next_writer();
  }

  moment now() const {
    return node_.time();
  }

  void carry(actions&& what) {
    node_.carry(name_of(id_), reader, std::move(what));
  }

  core::shard<simulated_shard> core;
  room_rules rules;
  settings_ptr settings;
  parley::meters* meters = nullptr;
  writer_id reader; ///< Of what the shard itself asks history.

private:
  template <class Ptr, class Id>
  Ptr begin(Id id, life as) {
    auto result = std::make_shared<typename Ptr::element_type>(id, as);
    node_.own(as.writer, result);
    result->core.follow(settings);
    hand_to(result, [this, result] {
      actions out;
      result->core.start(node_.time(), out);
      carry_out(result, std::move(out));
    });
    return result;
  }

  /// A relay whose write was refused goes on as another writer.
  void begin_anew(const relay& x) {
    node_.disown(x->writer);
    x->writer = node_.next_writer();
    node_.own(x->writer, x);
  }

  /// Unless it has ended by then.
  template <class Ptr>
  void hand_to(const Ptr& x, std::function<void()> what) {
    node_.hand(name_of(id_), name_of(x->writer), [this, x, what = std::move(what)] {
      if (node_.owns(x->writer))
        what();
    });
  }

  template <class Ptr, class Event>
  void take(const Ptr& x, Event&& what) {
    ++x->handled;
    if (std::holds_alternative<tick>(what))
      x->armed = never;
    answer(x, std::forward<Event>(what));
  }

  void take(const relay& x, relay_event&& what) {
    answer(x, std::move(what));
  }

  template <class Ptr>
  void carry_out(const Ptr& x, actions&& out) {
    x->core.check_invariants();
    if (x->core.failed())
      tell_shard(x, [writer = x->writer](auto& shard) { shard.failed(writer); });
    node_.carry(name_of(x->writer), x->writer, std::move(out));
    auto next = x->core.next_deadline();
    if (x->core.failed() || x->core.idle(node_.time())) {
      auto timer = x->core.timer();
      tell_shard(x, [id = x->id, handled = x->handled, failed = x->core.failed(),
                     timer](auto& shard) { shard.done(id, handled, failed, timer); });
    } else if (next < x->armed) {
      x->armed = next;
      tell_shard(x, [id = x->id, next](auto& shard) { shard.arm(id, next); });
    }
  }

  void carry_out(const relay& x, actions&& out) {
    x->core.check_invariants();
    node_.carry(name_of(x->writer), x->writer, std::move(out));
    auto next = x->core.next_deadline();
    if (next >= x->armed)
      return;
    x->armed = next;
    node_.after(std::max(next - node_.time().steady, std::chrono::microseconds{1}),
                [this, x, next] {
                  if (!node_.owns(x->writer) || x->armed != next)
                    return;
                  x->armed = never;
                  answer(x, relay_event{tick{}});
                });
  }

  template <class Ptr, class F>
  void tell_shard(const Ptr& x, F f) {
    node_.hand(name_of(x->writer), name_of(id_), [this, f] { step(f); });
  }

  void arm() {
    auto next = core.next_deadline();
    if (next >= armed_)
      return;
    armed_ = next;
    std::chrono::microseconds grain = limits::timer_grain;
    node_.after(std::max(next - node_.time().steady, grain), [this, next] {
      if (armed_ == next) // Or a sooner one came.
        ring();
    });
  }

  Node& node_;
  shard_id id_;
  std::chrono::microseconds armed_ = never;
};

} // namespace parley::simulation
