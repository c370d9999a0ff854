#pragma once

#include "schema/ids.hpp"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <string_view>

// Times as requests and imported files write them.

namespace parley::wire {

/// A time that was written as a date.
struct written_time {
  time_us time = 0;
  bool is_day = false;  ///< It has no time of day, and `time` is the start of the day in UTC.
  bool exists = true;   ///< False for February 30, or for 25 o'clock.
  bool has_zone = true; ///< False for a time of day without Z or an offset.
};

/// Reads 2026-11-30, or 2026-11-30T14:05:30.25+01:00 (RFC 3339). Also reads a blank for the T,
/// offsets as +0100 and +01, and a blank for the +, which a query makes of it. Returns nothing for
/// any other form.
std::optional<written_time> read_date(std::string_view text);

/// Reads a time that an operator has written as read_date() takes it. Returns what is wrong with
/// it, or an empty text.
std::string read_moment(std::string_view text, time_us& out);

/// If `number` is far more likely in another unit than microseconds since 1970, returns both
/// readings and what to write instead. Returns an empty text otherwise, and for 0 and 1, which
/// stand for "none" and "from the start".
std::string doubt_about_time(double number);

/// Returns `x` as requests write it: a number, or a date if the number would be doubted.
nlohmann::json time_in_request(time_us x);

} // namespace parley::wire
