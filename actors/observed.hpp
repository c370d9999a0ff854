#pragma once

#include "actors/actor_timer.hpp"
#include "actors/actor_wait.hpp"
#include "actors/threads/scheduled.hpp"
#include "actors/threads/stalls.hpp"

#include <caf/abstract_actor.hpp>
#include <caf/actor_cast.hpp>
#include <caf/execution_unit.hpp>
#include <caf/invoke_message_result.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/stateful_actor.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <utility>

namespace parley {

/// What anybody can see of an actor from outside, without asking it: so one that is
/// busy or stuck is seen, too.
class activity {
public:
  using time = std::chrono::nanoseconds;

  /// By a clock that is cheap to look at and right to some milliseconds.
  static time now() noexcept {
    return step_clock::now();
  }

  time born_at() const noexcept {
    return born_at_;
  }

  /// When it took up a message last, or was born.
  time last_at() const noexcept {
    return last_at_.load(std::memory_order_relaxed);
  }

  /// Messages that were sent to it; not what comes from a socket of its own.
  uint64_t received() const noexcept {
    return received_.load(std::memory_order_relaxed);
  }

  /// Messages that it took up, those from a socket among them.
  uint64_t handled() const noexcept {
    return handled_.load(std::memory_order_relaxed);
  }

  uint64_t waiting() const noexcept {
    auto done = handled();
    auto all = received();
    return all > done ? all - done : 0;
  }

  /// What it said that it weighs; 0 if it never did.
  uint64_t bytes() const noexcept {
    return bytes_.load(std::memory_order_relaxed);
  }

  /// Answers and acknowledgements that it waits for, or that others wait for; 0 if it
  /// never said so.
  uint64_t open() const noexcept {
    return open_.load(std::memory_order_relaxed);
  }

  const actor_timer& timer() const noexcept {
    return timer_;
  }

  /// Only the actor itself.
  void show(uint64_t bytes, uint64_t open) noexcept {
    bytes_.store(bytes, std::memory_order_relaxed);
    open_.store(open, std::memory_order_relaxed);
  }

  actor_wait oldest_wait() const noexcept {
    actor_wait commit{commit_since_.load(std::memory_order_relaxed)};
    actor_wait read{read_since_.load(std::memory_order_relaxed),
                    read_shards_.load(std::memory_order_relaxed)};
    auto is_read_older = read.since.count() != 0 && read.since < commit.since;
    return commit.since.count() == 0 || is_read_older ? read : commit;
  }

  /// Only the actor itself calls these two.
  void show_commit_wait(std::chrono::microseconds since) noexcept {
    commit_since_.store(since, std::memory_order_relaxed);
  }

  void show_read_wait(actor_wait x) noexcept {
    read_since_.store(x.since, std::memory_order_relaxed);
    read_shards_.store(x.shards, std::memory_order_relaxed);
  }

protected:
  void count_received() noexcept {
    received_.fetch_add(1, std::memory_order_relaxed);
  }

  /// Only the actor itself.
  [[gnu::always_inline]] void count_handled(const void* message, time at) noexcept {
    handled_.store(handled() + 1, std::memory_order_relaxed);
    last_at_.store(at, std::memory_order_relaxed);
    timer_.begin_work(message, at);
  }

  actor_timer& own_timer() noexcept {
    return timer_;
  }

private:
  std::atomic<uint64_t> received_{0};
  std::atomic<uint64_t> handled_{0};
  std::atomic<uint64_t> bytes_{0};
  std::atomic<uint64_t> open_{0};
  const time born_at_ = now();
  std::atomic<time> last_at_{born_at_};
  actor_timer timer_;
  std::atomic<std::chrono::microseconds> commit_since_{};
  std::atomic<std::chrono::microseconds> read_since_{};
  std::atomic<uint64_t> read_shards_{0};
};

/// Any base of actors, counting and timing its messages.
template <class Base>
class observed : public scheduled<Base>, public activity {
public:
  using scheduled<Base>::scheduled;
  using scheduled<Base>::enqueue;

  void enqueue(caf::mailbox_element_ptr what, caf::execution_unit* on) override {
    count_received();
    own_timer().enqueue(what.get());
    scheduled<Base>::enqueue(std::move(what), on);
  }

  void enqueue(caf::mailbox_element_ptr what, urgency how) {
    // Each atomic change below would wait for its own line.
    for (const void* line : {static_cast<void*>(this->ctrl()), static_cast<void*>(this),
                             static_cast<void*>(&this->mailbox())})
      __builtin_prefetch(line, 1);
    count_received();
    own_timer().enqueue(what.get());
    scheduled<Base>::enqueue(std::move(what), how);
  }

  /// Such a message waits on purpose, so its wait is not timed.
  void enqueue_deferred(caf::mailbox_element_ptr what) {
    count_received();
    scheduled<Base>::enqueue_deferred(std::move(what));
  }

  caf::invoke_message_result consume(caf::mailbox_element& x) override {
    // An I/O loop reads, decrypts and writes between the steps of its brokers.
    auto began = scheduled<Base>::is_broker ? step_clock::now() : step_clock::last();
    count_handled(&x, began);
    auto result = scheduled<Base>::consume(x);
    own_timer().end_work();
    if (is_stall(began, step_clock::restart())) [[unlikely]]
      record_stalled_step(*this, x, began, describe_step_);
    return result;
  }

  /// Only the actor itself calls it.
  void describe_stalls_with(step_describer x) noexcept {
    describe_step_ = x;
  }

private:
  step_describer describe_step_ = nullptr;
};

/// The `self` of an actor, or of a broker, of that contract.
template <class Handle, class State>
using self_of = caf::stateful_actor<State, observed<typename Handle::base>>*;

template <class Handle, class State>
using broker_of = caf::stateful_actor<State, observed<typename Handle::broker_base>>*;

/// Makes the actor's stalls carry what `self->state.describe_stall(message, stall)` adds.
template <class State, class Base>
void describe_stalls_of(caf::stateful_actor<State, Base>* self) {
  self->describe_stalls_with(
    [](caf::scheduled_actor& actor, caf::mailbox_element& message, core::stall& out) {
      static_cast<caf::stateful_actor<State, Base>&>(actor).state.describe_stall(message, out);
    });
}

/// Null of one that does not count.
template <class Handle>
const activity* activity_of(const Handle& who) {
  return dynamic_cast<const activity*>(caf::actor_cast<caf::abstract_actor*>(who));
}

} // namespace parley
