#pragma once

#include "schema/ids.hpp"

#include <array>
#include <atomic>
#include <chrono>
#include <ctime>
#include <string>

namespace parley {

/// The microseconds by which a node for development has moved its clock forward. It is 0 in every
/// other process.
inline std::atomic<time_us> skipped_time{0};

inline time_us real_clock() {
  using namespace std::chrono;
  return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
}

inline time_us wall_clock() {
  return real_clock() + skipped_time;
}

/// Writes a time in UTC, to the second; `format` is that of strftime(3).
inline std::string in_utc(time_us time, const char* format = "%Y-%m-%dT%H:%M:%SZ") {
  auto seconds = static_cast<std::time_t>(time / 1'000'000);
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), format, &parts)};
}

} // namespace parley
