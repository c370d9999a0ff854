#pragma once

#include "schema/ids.hpp"

#include <charconv>
#include <chrono>
#include <optional>
#include <string_view>

namespace parley {

/// A calendar month in UTC.
struct month {
  day_t first = 0;
  day_t end = 0; ///< The first day of the next one.

  static month of(std::chrono::year_month x) {
    auto first_day = [](std::chrono::year_month y) {
      return static_cast<day_t>(std::chrono::sys_days{y / 1}.time_since_epoch().count());
    };
    return {first_day(x), first_day(x + std::chrono::months{1})};
  }

  static month of(time_us time) {
    std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day_of(time)}}};
    return of(date.year() / date.month());
  }

  /// Reads YYYY-MM, of the years 2000 to 2099.
  static std::optional<month> read(std::string_view text) {
    auto number = [](std::string_view digits) {
      unsigned result = 0;
      auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), result);
      return end == digits.data() + digits.size() ? result : 0;
    };
    if (text.size() != 7 || text[4] != '-')
      return std::nullopt;
    auto year = static_cast<int>(number(text.substr(0, 4)));
    std::chrono::month in_year{number(text.substr(5))};
    if (year < 2000 || year > 2099 || !in_year.ok())
      return std::nullopt;
    return of(std::chrono::year{year} / in_year);
  }
};

inline constexpr std::string_view month_form =
  "the month must have the form YYYY-MM, as in 2027-01";

constexpr time_us beginning_of(day_t day) noexcept {
  return std::chrono::microseconds{std::chrono::days{day}}.count();
}

} // namespace parley
