#pragma once

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace parley {

/// While one of these exists, its thread wakes no other thread; it wakes them at its end. A thread
/// that is woken for the first message of a burst takes the core from the sender, handles that one
/// message and sleeps again. Woken after the last, it handles all at once.
///
/// Only the wake-up waits. Messages are in their mailboxes at once and in order, and a thread that
/// is awake takes them. Never block while one exists.
class held_wakeups {
public:
  held_wakeups() noexcept : outer_(std::exchange(current_, this)) {
    // nop
  }

  held_wakeups(const held_wakeups&) = delete;
  held_wakeups& operator=(const held_wakeups&) = delete;

  ~held_wakeups() {
    release();
    current_ = outer_;
  }

  /// Calls `wake` now if this thread holds nothing back; else later, and once for each `whom`.
  template <class Wake>
  static void wake(const void* whom, Wake wake) {
    if (current_ == nullptr)
      return wake();
    auto& held = current_->held_;
    if (std::none_of(held.begin(), held.end(), [whom](auto& x) { return x.first == whom; }))
      held.emplace_back(whom, std::move(wake));
  }

  /// Wakes those that were held back so far.
  void release() {
    auto current = std::exchange(current_, nullptr); // What these cause is not held back again.
    for (auto& [whom, wake] : held_)
      wake();
    held_.clear();
    current_ = current;
  }

private:
  static inline thread_local held_wakeups* current_ = nullptr;

  held_wakeups* outer_;
  std::vector<std::pair<const void*, std::function<void()>>> held_;
};

} // namespace parley
