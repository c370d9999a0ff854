#pragma once

#include "actors/core/mail/actions.hpp"
#include "schema/limits/growing.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

/// How much a live room tells its members: limits::live_deliveries each second, and
/// limits::live_ahead at once (GCRA, ITU-T I.371). What is too much is dropped and counted.
class live_flow {
public:
  using time = std::chrono::microseconds;

  /// Whether one more message may go to so many listeners.
  bool take(size_t listeners, time now) {
    if (paid_until_ > now + limits::live_ahead) {
      ++dropped_;
      tell_at_ = std::min(tell_at_, now + limits::live_dropped_after);
      return false;
    }
    paid_until_ =
      std::max(paid_until_, now) + time{listeners * 1'000'000 / limits::live_deliveries};
    return true;
  }

  /// How many were dropped since the last time.
  uint64_t take_dropped() noexcept {
    tell_at_ = never;
    return std::exchange(dropped_, 0);
  }

  /// When the members are to hear of it.
  time deadline() const noexcept {
    return tell_at_;
  }

private:
  time paid_until_{};
  time tell_at_ = never;
  uint64_t dropped_ = 0;
};

} // namespace parley::core
