#pragma once

#include "persistence/objects/pause.hpp"
#include "schema/text/utc.hpp"

#include <functional>

namespace parley {

/// The time of a job that blocks on an object store. A simulation passes virtual time.
struct timekeeper {
  std::function<time_us()> now = wall_clock;

  /// Returns false if the job must stop.
  std::function<bool(std::chrono::microseconds)> pause = [](std::chrono::microseconds time) {
    return pause_for(time, {});
  };
};

constexpr time_us in_us(std::chrono::microseconds x) noexcept {
  return x.count();
}

} // namespace parley
