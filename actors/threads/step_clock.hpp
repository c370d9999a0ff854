#pragma once

#include <chrono>

#include <time.h>

namespace parley {

/// Times the steps of actors with one read of the clock for each: a step begins when the one before
/// it on the same thread has ended. A thread that has slept or done other work must restart it.
class step_clock {
public:
  using time = std::chrono::nanoseconds;

  /// The steady time, cheap to read and up to a few milliseconds behind.
  static time now() noexcept {
    timespec x;
    clock_gettime(CLOCK_MONOTONIC_COARSE, &x);
    return std::chrono::seconds{x.tv_sec} + time{x.tv_nsec};
  }

  /// The thread's next step begins at this steady time, which is returned.
  static time restart(time at = now()) noexcept {
    return restarted_at = at;
  }

  /// Returns the time of this thread's last restart.
  static time last() noexcept {
    return restarted_at;
  }

private:
  static constinit inline thread_local time restarted_at{};
};

} // namespace parley
