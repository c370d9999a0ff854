#include "schema/webhook.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley {

namespace {

template <class T, class Like>
bool lets_through(const std::vector<T>& filter, const Like& x) noexcept {
  return filter.empty() || std::find(filter.begin(), filter.end(), x) != filter.end();
}

} // namespace

void webhook::settle() {
  wanted = events.empty() ? events_named("*") : set_of(event_type::events_lost);
  for (auto& pattern : events)
    wanted |= events_named(pattern);
  if (before_send)
    wanted = 0;
  user_ids.clear();
  for (auto& name : users)
    user_ids.push_back(user_of(name));
  own_device = {};
  std::string_view key = own_key;
  if (auto slash = key.find('/'); slash != std::string_view::npos) // As origin::sender() has it.
    own_device = {~device_of(user_of(key.substr(0, slash)), key.substr(slash + 1)).value};
}

bool webhook::covers(conversation_id x) const noexcept {
  return lets_through(rooms, x);
}

bool webhook::covers(user_id x) const noexcept {
  return lets_through(user_ids, x);
}

bool webhook::covers(const wire::content& x) const noexcept {
  return lets_through(kinds, x.kind.empty() ? plain_kind : x.kind);
}

bool webhook::covers_tags(const std::vector<std::string>& of_room) const noexcept {
  return tags.empty() || std::ranges::find_first_of(tags, of_room) != tags.end();
}

bool webhook::has_extra(std::string_view word) const noexcept {
  return std::ranges::count(with, word) != 0;
}

std::string feed_cursor::bytes() const {
  std::array numbers{source.high, source.low, lease, seq, entry, static_cast<uint64_t>(since)};
  std::string result;
  for (auto number : numbers)
    for (int shift = 56; shift >= 0; shift -= 8)
      result.push_back(static_cast<char>(number >> shift));
  return result;
}

std::optional<feed_cursor> feed_cursor::from(std::string_view bytes) {
  std::array<uint64_t, 6> x{};
  if (bytes.size() != sizeof x)
    return std::nullopt;
  for (size_t i = 0; i < bytes.size(); ++i)
    x[i / 8] = x[i / 8] << 8 | static_cast<uint8_t>(bytes[i]);
  return feed_cursor{{x[0], x[1]}, x[2], x[3], x[4], static_cast<time_us>(x[5])};
}

std::string event_id(event_source of, uint64_t number, time_us time, time_us restored,
                     uint64_t timer) {
  if (timer != 0)
    return in_hex(of) + "/timer/" + in_hex(timer);
  auto kind = (number & event_of_log) != 0      ? "/log/"
              : (number & event_of_person) != 0 ? "/user/"
              : (number & event_of_loss) != 0   ? "/lost/"
                                                : "/";
  auto id = in_hex(of) + kind + std::to_string(number % event_of_loss);
  auto may_repeat = restored != 0 && time > restored && (number & event_of_person) == 0;
  return may_repeat ? id + "/" + std::to_string(time) : id;
}

} // namespace parley
