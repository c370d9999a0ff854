#pragma once

#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <ctime>

namespace parley {

/// The place where a busy detached actor waits for its next message. CAF signals such a thread
/// while it holds the thread's lock, so on a shared core the thread wakes, blocks and wakes again.
/// After a short time the actor waits in CAF's way, in which it can also be destroyed.
class parking {
public:
  /// The actor calls this before it may find its mailbox empty.
  void announce() noexcept {
    is_waiting_ = 1;
  }

  /// Returns false if no sender has called wake() in time.
  bool wait() noexcept {
    constexpr timespec patience{.tv_sec = 0, .tv_nsec = 10'000'000};
    ::syscall(SYS_futex, &is_waiting_, FUTEX_WAIT_PRIVATE, 1, &patience);
    return is_waiting_.exchange(0) == 0;
  }

  /// Returns false if the actor does not wait here.
  bool wake() noexcept {
    if (is_waiting_.exchange(0) == 0)
      return false;
    ::syscall(SYS_futex, &is_waiting_, FUTEX_WAKE_PRIVATE, 1);
    return true;
  }

private:
  std::atomic<int> is_waiting_{0};
};

} // namespace parley
