#pragma once

#include "schema/ids.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace parley::chat {

inline constexpr time_us one_second = 1'000'000;

/// From the first to the last microsecond of what was named, in microseconds since 1970.
struct time_span {
  time_us first = 0;
  time_us last = 0;
};

/// A day, a minute or a second of local time, as people write it and the programs print it:
/// "2026-11-30", "2026-11-30 14:05", "2026-11-30 14:05:30". Nothing for a day that the
/// calendar has not got.
std::optional<time_span> parse_time(const std::string& text);

/// Seconds of "90s", "10m", "2h", "7d"; 0 for "off" and "0".
std::optional<uint32_t> parse_duration(std::string_view text);

} // namespace parley::chat
