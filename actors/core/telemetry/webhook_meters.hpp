#pragma once

#include "actors/core/telemetry/meters.hpp"
#include "schema/ids.hpp"

#include <mutex>

namespace parley {

/// Of all webhooks, on one node.
struct webhook_figures {
  // Events.
  uint64_t delivered = 0;
  uint64_t retried = 0; ///< Were in a request that failed.
  uint64_t refused = 0; ///< Became dead letters.
  uint64_t lost = 0;    ///< Were deleted before their turn, or as dead letters.
  durations requests{};

  uint64_t waiting = 0; ///< Conversations, and events about people.
  time_us oldest = 0;   ///< Since when; 0: nothing waits.

  // Questions to the before-send hook.
  uint64_t allowed = 0;
  uint64_t not_allowed = 0;
  uint64_t failed_open = 0;
  uint64_t failed_closed = 0;
  uint64_t failed_unsent = 0;
  durations questions{};
};

/// Safe to share.
class webhook_meters {
public:
  void add(uint64_t webhook_figures::* what, uint64_t n = 1) {
    std::lock_guard guard{mutex_};
    now_.*what += n;
  }

  void took(durations webhook_figures::* what, std::chrono::microseconds time) {
    std::lock_guard guard{mutex_};
    (now_.*what).add(time);
  }

  void waits(uint64_t count, time_us oldest) {
    std::lock_guard guard{mutex_};
    now_.waiting = count;
    now_.oldest = oldest;
  }

  webhook_figures read() const {
    std::lock_guard guard{mutex_};
    return now_;
  }

private:
  mutable std::mutex mutex_;
  webhook_figures now_;
};

} // namespace parley
