#pragma once

#include <chrono>

namespace parley {

/// Returns the time that actors have as moment::steady, for code that is no actor.
inline std::chrono::microseconds steady_time() {
  return duration_cast<std::chrono::microseconds>(
    std::chrono::steady_clock::now().time_since_epoch());
}

} // namespace parley
