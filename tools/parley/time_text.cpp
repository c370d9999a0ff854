#include "tools/parley/time_text.hpp"

#include "tools/parley/command.hpp"

#include <array>
#include <ctime>

namespace parley::chat {

namespace {

struct form {
  const char* letters;
  int std::tm::* unit; ///< Of which it names one.
};

constexpr std::array forms{form{"%Y-%m-%d %H:%M:%S", &std::tm::tm_sec},
                           form{"%Y-%m-%d %H:%M", &std::tm::tm_min},
                           form{"%Y-%m-%d", &std::tm::tm_mday}};

time_us begin_of(std::tm parts) {
  parts.tm_isdst = -1;
  return static_cast<time_us>(std::mktime(&parts)) * one_second;
}

/// `mktime` takes February 31 for March 3.
bool is_in_calendar(const std::tm& parts) {
  auto day = parts;
  day.tm_hour = 12; // Which every day has.
  day.tm_isdst = -1;
  std::mktime(&day);
  return day.tm_mday == parts.tm_mday && day.tm_mon == parts.tm_mon;
}

} // namespace

std::optional<time_span> parse_time(const std::string& text) {
  for (auto& x : forms) {
    std::tm parts{};
    auto end = ::strptime(text.c_str(), x.letters, &parts);
    if (end == nullptr || *end != 0)
      continue;
    if (!is_in_calendar(parts))
      return std::nullopt;
    auto next = parts;
    ++(next.*x.unit);
    return time_span{begin_of(parts), begin_of(next) - 1};
  }
  return std::nullopt;
}

std::optional<uint32_t> parse_duration(std::string_view text) {
  if (text == "off" || text == "0")
    return 0;
  for (auto [letter, unit] : {std::pair{'s', 1u}, {'m', 60u}, {'h', 3600u}, {'d', 86400u}}) {
    auto count = text.ends_with(letter) ? number_in(text.substr(0, text.size() - 1)) : std::nullopt;
    if (count && *count <= UINT32_MAX / unit)
      return static_cast<uint32_t>(*count * unit);
  }
  return std::nullopt;
}

} // namespace parley::chat
