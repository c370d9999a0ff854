#include "tools/parleyctl/transfer/import/loose_time.hpp"

#include "schema/json/times.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <map>
#include <sstream>
#include <string>

namespace parley::ctl::transfer {

namespace {

bool are_digits(std::string_view x) {
  return !x.empty() && x.find_first_not_of("0123456789") == std::string_view::npos;
}

template <class Number>
std::optional<Number> number_of(std::string_view x) {
  Number result{};
  auto [end, wrong] = std::from_chars(x.data(), x.data() + x.size(), result);
  return wrong == std::errc{} && end == x.data() + x.size() ? std::optional{result} : std::nullopt;
}

template <class Number>
std::optional<time_us> time_since_1970(Number x) {
  auto size = static_cast<double>(x);
  if (!(size >= 1e8 && size < 9e18))
    return std::nullopt;
  if (size >= 1e17)
    return static_cast<time_us>(x / 1000);
  time_us unit = size < 1e11 ? 1'000'000 : size < 1e14 ? 1000 : 1;
  auto whole = static_cast<time_us>(x);
  auto fraction = static_cast<double>(x - static_cast<Number>(whole));
  return whole * unit + std::llround(fraction * static_cast<double>(unit));
}

std::optional<time_us> time_of_date(std::string_view text) {
  auto date = wire::read_date(text);
  return date && date->exists && date->time > 0 ? std::optional{date->time} : std::nullopt;
}

/// Returns the offset of a zone that RFC 2822 names, or else the text itself.
std::string offset_of_zone(const std::string& x) {
  static const std::map<std::string, std::string> zones{
    {"UT", "Z"},    {"UTC", "Z"},   {"GMT", "Z"},   {"EST", "-05"}, {"EDT", "-04"}, {"CST", "-06"},
    {"CDT", "-05"}, {"MST", "-07"}, {"MDT", "-06"}, {"PST", "-08"}, {"PDT", "-07"}};
  auto known = zones.find(x);
  return known == zones.end() ? x : known->second;
}

/// Rewrites the relatives of RFC 3339: 20240301T090000Z, and 2024-03-01 09:00:00,5 +0100 CET.
std::string from_iso_8601(std::string text) {
  std::ranges::replace(text, ',', '.');
  if (text.size() >= 8 && are_digits(text.substr(0, 8))) {
    if (text.size() >= 15 && are_digits(text.substr(9, 6)))
      text.insert(13, ":").insert(11, ":");
    text.insert(6, "-").insert(4, "-");
  }
  std::istringstream words{text};
  std::string day, clock, zone, name, more;
  words >> day;
  if (day.find('T') == std::string::npos && words >> clock)
    day += "T" + clock;
  words >> zone >> name >> more;
  auto repeats_zone = name.empty() || zone.starts_with('+') || zone.starts_with('-');
  return repeats_zone && more.empty() ? day + offset_of_zone(zone) : "";
}

/// Rewrites [FRI,] 1 MAR 2024 09:00:00 +0100 [(CET)] as RFC 3339.
std::string from_rfc_2822(std::string text) {
  constexpr std::array<std::string_view, 12> months{"JAN", "FEB", "MAR", "APR", "MAY", "JUN",
                                                    "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"};
  text.erase(std::min(text.find('('), text.size()));
  if (text.find(',') == 3)
    text.erase(0, 4);
  std::istringstream words{text};
  std::string day, month, year, clock, zone, more;
  words >> day >> month >> year >> clock >> zone >> more;
  auto number = std::ranges::find(months, month) - months.begin() + 1;
  if (year.size() == 2)
    year.insert(0, year < "50" ? "20" : "19");
  if (!more.empty())
    return {};
  return year + "-" + std::to_string(number) + "-" + day + (clock.empty() ? "" : "T") + clock
         + offset_of_zone(zone);
}

std::optional<time_us> time_of_text(std::string text) {
  if (auto time = time_of_date(text))
    return time;
  text.erase(text.find_last_not_of(' ') + 1).erase(0, text.find_first_not_of(' '));
  if (auto whole = number_of<int64_t>(text); whole && text.size() != 8) // That is a day.
    return time_since_1970(*whole);
  if (auto number = number_of<double>(text); number && !are_digits(text))
    return time_since_1970(*number);
  for (auto& x : text)
    x = static_cast<char>(std::toupper(static_cast<unsigned char>(x)));
  auto time = time_of_date(from_iso_8601(text));
  return time ? time : time_of_date(from_rfc_2822(text));
}

} // namespace

std::optional<time_us> read_loose_time(const nlohmann::json& x) {
  if (x.is_string())
    return time_of_text(x.get<std::string>());
  if (x.is_number_unsigned())
    return time_since_1970(x.get<uint64_t>());
  if (x.is_number_integer())
    return time_since_1970(x.get<int64_t>());
  return x.is_number() ? time_since_1970(x.get<double>()) : std::nullopt;
}

} // namespace parley::ctl::transfer
