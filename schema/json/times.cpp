#include "schema/json/times.hpp"

#include "schema/json/json.hpp"
#include "schema/json/text.hpp"

#include <algorithm>
#include <chrono>

namespace parley::wire {

namespace {

/// Takes the parts of a date from the front of a text.
struct date_text {
  std::string_view rest;
  bool fits = true; ///< False once a part was missing.

  bool at_digit() const {
    return !rest.empty() && rest.front() >= '0' && rest.front() <= '9';
  }

  /// Takes one of these characters, if it comes next.
  bool skip(std::string_view any) {
    auto found = !rest.empty() && any.find(rest.front()) != std::string_view::npos;
    rest.remove_prefix(found ? 1 : 0);
    return found;
  }

  int number(int most_digits) {
    fits = fits && at_digit();
    int result = 0;
    for (; most_digits > 0 && at_digit(); --most_digits, rest.remove_prefix(1))
      result = 10 * result + (rest.front() - '0');
    return result;
  }

  /// Takes one of these characters, and the two digits behind it.
  int number_after(std::string_view any) {
    fits = skip(any) && fits;
    return number(2);
  }

  std::chrono::microseconds fraction() {
    time_us result = 0;
    if (skip("."))
      for (time_us unit = 100'000; at_digit(); unit /= 10)
        result += unit * number(1);
    return std::chrono::microseconds{result};
  }
};

/// Adds the time of day to `out`.
void read_clock(date_text& in, written_time& out) {
  using namespace std::chrono;
  hours hour{in.number_after("Tt ")};
  minutes minute{in.number_after(":")};
  seconds second{in.rest.starts_with(':') ? in.number_after(":") : 0};
  auto clock = hour + minute + second + in.fraction();
  out.exists = out.exists && minute < 60min && second <= 60s // A leap second.
               && (hour < 24h || clock == 24h);
  out.time += clock.count();
}

/// Moves `out` from its zone to UTC.
void read_zone(date_text& in, written_time& out) {
  using namespace std::chrono;
  out.has_zone = !in.rest.empty();
  if (!out.has_zone || in.skip("Zz"))
    return;
  auto sign = in.rest.starts_with('-') ? -1 : 1;
  hours hour{in.number_after("+- ")};
  minutes minute{in.skip(":") || in.at_digit() ? in.number(2) : 0};
  out.exists = out.exists && hour < 24h && minute < 60min;
  out.time -= sign * microseconds{hour + minute}.count();
}

struct other_unit {
  double below; ///< Numbers below this, and not below that of the row before, have this unit.
  std::string_view name;
  double microseconds;
};

/// Seconds and milliseconds reach the year 5138, and microseconds begin in March 1973. Nanoseconds
/// reach from 2001 to 2096, which leaves the numbers that people choose for "never".
constexpr other_unit other_units[]{{1e8, "seconds from now or ago", 0},
                                   {1e11, "seconds", 1e6},
                                   {1e14, "milliseconds", 1e3},
                                   {1e18, {}, 1},
                                   {4e18, "nanoseconds", 1e-3}};

} // namespace

std::optional<written_time> read_date(std::string_view text) {
  using namespace std::chrono;
  date_text in{text};
  year y{in.number(4)};
  if (text.size() - in.rest.size() != 4)
    return std::nullopt;
  month m{static_cast<unsigned>(in.number_after("-"))};
  day d{static_cast<unsigned>(in.number_after("-"))};
  written_time result{.is_day = in.rest.empty(), .exists = (y / m / d).ok()};
  if (result.exists)
    result.time = microseconds{sys_days{y / m / d}.time_since_epoch()}.count();
  if (!result.is_day) {
    read_clock(in, result);
    read_zone(in, result);
  }
  return in.fits && in.rest.empty() ? std::optional{result} : std::nullopt;
}

std::string read_moment(std::string_view text, time_us& out) {
  auto found = read_date(text);
  if (!found || !found->exists || !found->has_zone || found->time <= 0)
    return std::string{text} + " is not a time such as 2026-12-29 or 2026-12-29T06:00Z";
  out = found->time;
  return {};
}

std::string doubt_about_time(double number) {
  auto unit = std::ranges::find_if(other_units, [number](auto& x) { return number < x.below; });
  if (number == 0 || number == 1 || unit == std::end(other_units) || unit->name.empty())
    return {};
  auto as_given = to_day(static_cast<time_us>(number)) + " in microseconds since 1970, or ";
  if (unit->microseconds == 0)
    return as_given + std::string{unit->name} + ": write the time itself, as in "
           + "2026-11-30T14:05:30Z";
  auto meant = static_cast<time_us>(number * unit->microseconds);
  return as_given + to_day(meant) + " in " + std::string{unit->name}
         + ": write microseconds, or a date, as in " + to_timestamp(meant);
}

nlohmann::json time_in_request(time_us x) {
  if (x == for_ever)
    return "forever";
  if (x < 0 || doubt_about_time(static_cast<double>(x)).empty())
    return x;
  return to_timestamp(x);
}

} // namespace parley::wire
