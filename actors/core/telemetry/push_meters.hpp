#pragma once

#include "actors/core/telemetry/meters.hpp"

#include <atomic>
#include <map>
#include <mutex>
#include <string>

namespace parley {

/// The figures of the push notifications of one node.
struct push_figures {
  struct of_app {
    std::array<uint64_t, 4> results{}; ///< By push_outcome.
    uint32_t paused_lanes = 0;
    uint32_t throttled_lanes = 0;
  };

  std::map<std::string, of_app> apps{};
  durations delays{};   ///< From the message until the provider has taken its notification.
  uint64_t waiting = 0; ///< Jobs that are queued or under way.

  /// The greatest age of those, and of jobs that were returned to wait on disk.
  std::chrono::microseconds oldest{};
};

/// The figures that the notifier has published last. Safe to share.
class push_meters {
public:
  void publish(const push_figures& x) {
    std::lock_guard guard{mutex_};
    now_ = x;
  }

  push_figures read() const {
    std::lock_guard guard{mutex_};
    return now_;
  }

  /// A provider is slower than its notifications come, so the fan-out of large rooms waits.
  std::atomic<bool> has_backlog{false};

private:
  mutable std::mutex mutex_;
  push_figures now_;
};

} // namespace parley
