#pragma once

#include "schema/limits/disk.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

namespace parley {

/// Spreads a flush over time, for syncs wait behind what it writes at once. It spends only time
/// in which nothing was flushed, so flushes that follow each other run at full speed.
class flush_pace {
public:
  using time = std::chrono::nanoseconds;

  time pause_before(int64_t bytes, time now) {
    auto passed = now - last_.value_or(now);
    if (passed >= limits::flush_idle_after)
      saved_ = std::min<time>(saved_ + passed, limits::flush_most_saved);
    ahead_ = std::min(std::max(ahead_ - passed, time{}) + bytes * limits::flush_per_byte, saved_);
    auto pause = ahead_ < limits::flush_least_pause ? time{} : ahead_;
    ahead_ -= pause;
    saved_ -= pause;
    last_ = now + pause;
    return pause;
  }

private:
  std::optional<time> last_;
  time ahead_{};
  time saved_{};
};

} // namespace parley
