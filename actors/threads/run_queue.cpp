#include "actors/threads/run_queue.hpp"

#include "actors/threads/held_wakeups.hpp"
#include "actors/threads/prefetch.hpp"
#include "actors/threads/step_clock.hpp"
#include "schema/limits/connections.hpp"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <system_error>

#include <sys/eventfd.h>
#include <unistd.h>

namespace parley {

namespace {

/// Loads an actor while the one before it runs.
void prefetch_actor(const caf::resumable* actor) {
  constexpr ptrdiff_t bytes_before = 256; // An actor has other bases before `resumable`.
  prefetch(actor, limits::actor_prefetch_bytes, -bytes_before);
}

} // namespace

run_queue::runner::runner(kind of) : kind_(of), bell_(::eventfd(0, EFD_CLOEXEC)) {
  if (bell_ < 0)
    throw std::system_error{errno, std::generic_category(), "eventfd"};
}

run_queue::runner::~runner() {
  ::close(bell_);
}

void run_queue::runner::ring() const {
  ::eventfd_write(bell_, 1);
}

void run_queue::runner::wait() const {
  eventfd_t rings = 0;
  ::eventfd_read(bell_, &rings);
}

run_queue::run_queue(size_t cores) : cores_(cores) {
  // nop
}

// -- actors -----------------------------------------------------------------------------

void run_queue::push(caf::resumable* actor) {
  {
    std::lock_guard lock{mutex_};
    ready_.push_back(actor);
  }
  call_for_help();
}

void run_queue::push_slow(caf::resumable* actor, slow_place& place) {
  {
    std::lock_guard lock{mutex_};
    place.held_.store(true, std::memory_order_release);
    slow_.push_back({actor, &place});
    slow_count_.store(slow_.size(), std::memory_order_relaxed);
  }
  call_for_help();
}

void run_queue::hurry(caf::resumable* actor, slow_place& place) {
  if (!place.held_.exchange(false))
    return;
  intrusive_ptr_add_ref(actor);
  push(actor);
}

caf::resumable* run_queue::pop() {
  auto actor = pop_fast();
  return actor != nullptr ? actor : pop_slow().actor;
}

caf::resumable* run_queue::pop_fast() {
  std::unique_lock lock{mutex_};
  if (ready_.empty())
    return nullptr;
  auto first = ready_.front();
  ready_.pop_front();
  auto next = ready_.empty() ? nullptr : ready_.front();
  lock.unlock();
  if (next != nullptr)
    prefetch_actor(next);
  return first;
}

run_queue::slow_entry run_queue::pop_slow() {
  for (;;) {
    std::unique_lock lock{mutex_};
    if (slow_.empty())
      return {};
    auto first = slow_.front();
    slow_.pop_front();
    slow_count_.store(slow_.size(), std::memory_order_relaxed);
    auto next = slow_.empty() ? nullptr : slow_.front().actor;
    lock.unlock();
    if (next != nullptr)
      prefetch_actor(next);
    if (first.place->held_.exchange(false))
      return first;
    intrusive_ptr_release(first.actor);
  }
}

bool run_queue::run_some(caf::execution_unit& unit) {
  auto time_ran_out = run_fast(unit);
  if (has_slow_actors())
    run_slow(unit);
  if (time_ran_out || has_slow_actors())
    call_for_help();
  return time_ran_out;
}

bool run_queue::run_fast(caf::execution_unit& unit) {
  auto began = std::chrono::steady_clock::now();
  step_clock::restart(began.time_since_epoch());
  auto until = began + limits::scheduler_turn - limits::slow_lane_share;
  while (auto actor = pop_fast()) {
    if (actor->resume(&unit, limits::scheduler_messages) == caf::resumable::resume_later)
      push(actor);
    else
      intrusive_ptr_release(actor);
    if (std::chrono::steady_clock::now() >= until)
      return true;
  }
  return false;
}

void run_queue::run_slow(caf::execution_unit& unit) {
  auto until = std::chrono::steady_clock::now() + limits::slow_lane_share;
  for (auto x = pop_slow(); x.actor != nullptr; x = pop_slow()) {
    if (x.actor->resume(&unit, limits::scheduler_messages) == caf::resumable::resume_later)
      push_slow(x.actor, *x.place);
    else
      intrusive_ptr_release(x.actor);
    if (std::chrono::steady_clock::now() >= until)
      return;
  }
}

// -- threads ----------------------------------------------------------------------------

run_queue::runner& run_queue::join(kind of) {
  std::lock_guard lock{mutex_};
  auto& result = runners_.emplace_back(of);
  ++awake_;
  loops_ += of == kind::loop;
  return result;
}

void run_queue::leave(runner& x) {
  {
    std::lock_guard lock{mutex_};
    count_awake(x);
    --awake_;
    loops_ -= x.kind_ == kind::loop;
  }
  wake_one();
}

bool run_queue::fall_asleep(runner& x) {
  std::lock_guard lock{mutex_};
  auto surplus = x.kind_ == kind::worker && awake_ > cores_;
  if (closed_ || ((!ready_.empty() || !slow_.empty()) && !surplus))
    return false;
  x.awake_ = false;
  --awake_;
  auto is_loop = [](const runner* y) { return y->kind_ == kind::loop; };
  asleep_.insert(is_loop(&x) ? asleep_.end() : std::ranges::find_if(asleep_, is_loop), &x);
  return true;
}

void run_queue::rise(runner& x) {
  std::lock_guard lock{mutex_};
  count_awake(x);
}

void run_queue::count_awake(runner& x) {
  if (std::exchange(x.awake_, true))
    return;
  std::erase(asleep_, &x);
  ++awake_;
}

void run_queue::call_for_help() {
  held_wakeups::wake(this, [this] { wake_one(); });
}

void run_queue::wake_one() {
  std::unique_lock lock{mutex_};
  if ((ready_.empty() && slow_.empty()) || asleep_.empty() || awake_ >= cores_)
    return;
  auto& next = *asleep_.back();
  count_awake(next);
  lock.unlock();
  next.ring();
}

void run_queue::close() {
  std::lock_guard lock{mutex_};
  closed_ = true;
  for (auto x : asleep_)
    x->ring();
}

} // namespace parley
