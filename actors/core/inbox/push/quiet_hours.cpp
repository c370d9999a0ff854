#include "actors/core/inbox/push/quiet_hours.hpp"
#include "schema/limits/push.hpp"

#include <unicode/timezone.h>

#include <algorithm>
#include <memory>
#include <optional>

namespace parley::core {

namespace {

/// Reads a time of day as in 22:00.
std::optional<std::chrono::minutes> time_of_day(std::string_view x) {
  auto is_digit = [x](size_t at) { return x[at] >= '0' && x[at] <= '9'; };
  if (x.size() != 5 || x[2] != ':'
      || !std::ranges::all_of(std::array<size_t, 4>{0, 1, 3, 4}, is_digit))
    return std::nullopt;
  std::chrono::hours hours{(x[0] - '0') * 10 + (x[1] - '0')};
  std::chrono::minutes minutes{(x[3] - '0') * 10 + (x[4] - '0')};
  if (hours >= std::chrono::days{1} || minutes >= std::chrono::hours{1})
    return std::nullopt;
  return hours + minutes;
}

/// Returns null if there is no zone of that name.
std::unique_ptr<icu::TimeZone> zone_named(std::string_view name) {
  if (name.size() > limits::push_words_bytes)
    return nullptr;
  std::unique_ptr<icu::TimeZone> result{icu::TimeZone::createTimeZone(
    icu::UnicodeString::fromUTF8({name.data(), static_cast<int32_t>(name.size())}))};
  icu::UnicodeString id;
  return result && result->getID(id) != icu::UnicodeString{UCAL_UNKNOWN_ZONE_ID} ? std::move(result)
                                                                                 : nullptr;
}

} // namespace

complaint check_quiet_hours(const wire::quiet_hours& x) {
  if (x.empty())
    return ec::none;
  if (!time_of_day(x.from) || !time_of_day(x.to) || x.from == x.to)
    return {ec::malformed,
            "'from' and 'to' must be two different times of day, such as 22:00 and 07:00"};
  if (!zone_named(x.zone))
    return {ec::malformed, "'zone' must be an IANA time zone, such as Europe/Berlin"};
  return ec::none;
}

bool is_quiet(const record::quiet_hours& x, time_us at) {
  auto from = time_of_day(x.from);
  auto to = time_of_day(x.to);
  auto zone = from && to ? zone_named(x.zone) : nullptr;
  if (!from || !to || !zone)
    return false;
  auto utc = std::chrono::floor<std::chrono::milliseconds>(std::chrono::microseconds{at});
  int32_t standard = 0;
  int32_t summer = 0;
  UErrorCode status = U_ZERO_ERROR;
  zone->getOffset(static_cast<UDate>(utc.count()), 0, standard, summer, status);
  auto local = (utc + std::chrono::milliseconds{standard + summer}) % std::chrono::days{1};
  return *from < *to ? *from <= local && local < *to : *from <= local || local < *to;
}

} // namespace parley::core
