#include "actors/threads/timer_clock.hpp"

#include "actors/threads/held_wakeups.hpp"

namespace parley {

void timer_clock::run() {
  for (events due; wait_for_due(due); due.clear()) {
    held_wakeups until_all_are_delivered;
    for (auto& x : due)
      ship(*x);
  }
}

/// False after stop().
bool timer_clock::wait_for_due(events& out) {
  std::unique_lock lock{mutex_};
  while (!stopped_ && (out = take_until(now())).empty()) {
    wakes_at_ = schedule_.empty() ? time_point::max() : schedule_.begin()->first;
    changed_.wait_until(lock, wakes_at_);
  }
  wakes_at_ = time_point::min(); // It is awake.
  return !stopped_;
}

timer_clock::events timer_clock::take_until(time_point until) {
  events result;
  while (!schedule_.empty() && schedule_.begin()->first <= until) {
    auto& next = result.emplace_back(std::move(schedule_.extract(schedule_.begin()).mapped()));
    if (next->backlink != actor_lookup_.end())
      actor_lookup_.erase(next->backlink);
  }
  return result;
}

void timer_clock::stop() {
  locked([this] { stopped_ = true; });
  changed_.notify_one();
}

template <class Change>
void timer_clock::locked(Change change) {
  std::unique_lock lock{mutex_};
  change();
  if (schedule_.empty() || schedule_.begin()->first >= wakes_at_)
    return;
  wakes_at_ = schedule_.begin()->first;
  lock.unlock();
  changed_.notify_one();
}

// -- CAF's interface --------------------------------------------------------------------

void timer_clock::set_ordinary_timeout(time_point at, caf::abstract_actor* self,
                                       caf::atom_value type, uint64_t id) {
  locked([&] { simple_actor_clock::set_ordinary_timeout(at, self, type, id); });
}

void timer_clock::set_multi_timeout(time_point at, caf::abstract_actor* self, caf::atom_value type,
                                    uint64_t id) {
  locked([&] { simple_actor_clock::set_multi_timeout(at, self, type, id); });
}

void timer_clock::set_request_timeout(time_point at, caf::abstract_actor* self,
                                      caf::message_id id) {
  locked([&] { simple_actor_clock::set_request_timeout(at, self, id); });
}

void timer_clock::cancel_ordinary_timeout(caf::abstract_actor* self, caf::atom_value type) {
  locked([&] { simple_actor_clock::cancel_ordinary_timeout(self, type); });
}

void timer_clock::cancel_request_timeout(caf::abstract_actor* self, caf::message_id id) {
  locked([&] { simple_actor_clock::cancel_request_timeout(self, id); });
}

void timer_clock::cancel_timeouts(caf::abstract_actor* self) {
  locked([&] { simple_actor_clock::cancel_timeouts(self); });
}

void timer_clock::schedule_message(time_point at, caf::strong_actor_ptr receiver,
                                   caf::mailbox_element_ptr content) {
  locked(
    [&] { simple_actor_clock::schedule_message(at, std::move(receiver), std::move(content)); });
}

void timer_clock::schedule_message(time_point at, caf::group target, caf::strong_actor_ptr sender,
                                   caf::message content) {
  locked([&] {
    simple_actor_clock::schedule_message(at, std::move(target), std::move(sender),
                                         std::move(content));
  });
}

void timer_clock::cancel_all() {
  events cancelled;
  locked([&] { cancelled = take_until(time_point::max()); });
}

} // namespace parley
