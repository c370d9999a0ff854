#pragma once

#include "schema/backoff.hpp"
#include "schema/limits/retries.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>

// The retry policy for outside services (docs/decisions/0117-retries.md). Each caller has its own
// schedule of pauses, and its own time budget.

namespace parley {

/// Returns the pause before a retry: the `scheduled` one with jitter, but at least the service's
/// `retry_after`, which jitter only lengthens. `random` is any evenly spread number.
constexpr std::chrono::microseconds retry_pause(std::chrono::microseconds scheduled,
                                                std::chrono::microseconds retry_after,
                                                uint64_t random) {
  auto asked =
    retry_after
    + std::chrono::abs(with_jitter(retry_after, limits::retry_jitter, random) - retry_after);
  return std::max(with_jitter(scheduled, limits::retry_jitter, random), asked);
}

/// Limits the requests in flight to one destination, like a congestion window. Throttled requests
/// lower the limit, down to one probe a second, and accepted ones raise it.
class adaptive_limit {
public:
  using time = std::chrono::microseconds;

  explicit adaptive_limit(size_t most) noexcept : most_(most), limit_(most) {
    // nop
  }

  size_t limit() const noexcept {
    return limit_;
  }

  /// True from when the limit has fallen to half, until the throttling has ended.
  bool is_throttled() const noexcept {
    return is_throttled_;
  }

  /// Returns whether a request may start beside `in_flight` others.
  bool allows(size_t in_flight, time now) const noexcept {
    return in_flight < limit_ || (is_low() && in_flight < most_ && now >= probe_at_);
  }

  /// When a request may start although the limit is low and used up.
  time next_probe() const noexcept {
    return probe_at_;
  }

  void on_start(time now) noexcept {
    probe_at_ = now + limits::throttled_probe_every;
  }

  void on_accepted(time now) noexcept {
    limit_ = std::min(limit_ + 1, most_);
    if (is_throttled_ && now >= ends_at_)
      reset();
  }

  void on_throttled(time now) noexcept {
    limit_ -= std::min<size_t>(limit_, limits::throttled_request_cost);
    if (!is_low())
      return;
    is_throttled_ = true;
    ends_at_ = now + limits::throttling_ends_after;
  }

  void reset() noexcept {
    limit_ = most_;
    is_throttled_ = false;
  }

private:
  bool is_low() const noexcept {
    return limit_ <= most_ / 2;
  }

  size_t most_;
  size_t limit_;
  bool is_throttled_ = false;
  time probe_at_{};
  time ends_at_{};
};

} // namespace parley
