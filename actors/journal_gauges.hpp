#pragma once

#include "schema/limits/disk.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>

namespace parley {

/// Lets the node watch its journal, which may be waiting for the disk. Any thread may use it.
class journal_gauges {
public:
  using time = std::chrono::microseconds;

  void begin_write(time now) noexcept {
    began_.store(now, std::memory_order_relaxed);
  }

  void end_write(time took) noexcept {
    began_.store({}, std::memory_order_relaxed);
    if (took > longest_.load(std::memory_order_relaxed))
      longest_.store(took, std::memory_order_relaxed);
  }

  /// Returns the time of the longest write since the last call. One that still runs counts once it
  /// is slow.
  time take_longest_write(time now) noexcept {
    auto running = running_write(now);
    return std::max(longest_.exchange({}), running >= limits::slow_write ? running : time{});
  }

  /// Returns how long the current write has taken so far; 0 if none runs.
  time running_write(time now) const noexcept {
    auto began = began_.load();
    return began == time{} ? began : std::max(now - began, time{});
  }

  /// When a timer wakes the journal's thread for the appends that may wait.
  std::atomic<time> wakes_at{};

  /// The node sets it while the disk is full. Only then does the journal set `has_expired_rows`.
  std::atomic<bool> disk_is_full{false};

  /// Retention has let rows go that the store's files still have.
  std::atomic<bool> has_expired_rows{false};

private:
  std::atomic<time> began_{}; ///< 0: no write runs.
  std::atomic<time> longest_{};
};

} // namespace parley
