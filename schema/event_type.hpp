#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace parley {

/// What webhooks are told of. DO NOT RENUMBER: it is on disk.
enum class event_type : uint8_t {
  message_created,
  message_edited,
  message_recalled,
  reaction_added,
  reaction_removed,
  room_created,
  room_changed,
  room_dissolved,
  member_added,
  member_joined,
  member_left,
  member_removed,
  member_role,
  member_asked,
  member_refused,
  member_invited,
  member_banned,
  member_unbanned,
  member_muted,
  user_registered,
  user_deleted,
  user_locked,
  user_unlocked,
  user_away,
  device_added,
  device_revoked,
  contact_accepted,
  events_lost,
  webhook_test,
  user_blocked,
  user_unblocked,
  report_created,
  report_decided,
  tenant_deleted,
  timer_unread,
  timer_refused,
  deployment_restored,
  poll_voted,
  types ///< No type; their number.
};

/// By `event_type`, as receivers see them. DO NOT CHANGE.
inline constexpr std::array<std::string_view, static_cast<size_t>(event_type::types)> event_names{
  "message.created",     "message.edited",  "message.recalled", "reaction.added",
  "reaction.removed",    "room.created",    "room.changed",     "room.dissolved",
  "member.added",        "member.joined",   "member.left",      "member.removed",
  "member.role",         "member.asked",    "member.refused",   "member.invited",
  "member.banned",       "member.unbanned", "member.muted",     "user.registered",
  "user.deleted",        "user.locked",     "user.unlocked",    "user.away",
  "device.added",        "device.revoked",  "contact.accepted", "events.lost",
  "webhook.test",        "user.blocked",    "user.unblocked",   "report.created",
  "report.decided",      "tenant.deleted",  "timer.unread",     "timer.refused",
  "deployment.restored", "poll.voted"};

constexpr std::string_view name_of(event_type x) noexcept {
  return event_names[static_cast<size_t>(x)];
}

/// Some types, a bit for each.
using event_set = uint64_t;

/// From `first` to `last`.
constexpr event_set set_of(event_type first, event_type last) noexcept {
  return (event_set{2} << static_cast<unsigned>(last))
         - (event_set{1} << static_cast<unsigned>(first));
}

constexpr event_set set_of(event_type x) noexcept {
  return set_of(x, x);
}

/// What members write, and what else happens in a conversation.
inline constexpr event_set events_of_messages =
  set_of(event_type::message_created, event_type::reaction_removed);
inline constexpr event_set events_of_rooms =
  set_of(event_type::room_created, event_type::member_muted);

/// The types that `message.created`, `message.*` or `*` stands for; none if it is a mistake. `*`
/// excludes `deployment.restored` and `poll.voted`, which receivers of chat events do not expect.
constexpr event_set events_named(std::string_view pattern) noexcept {
  auto is_prefix = pattern == "*" || pattern.ends_with(".*");
  event_set result = 0;
  for (size_t i = 0; i < event_names.size(); ++i)
    if (is_prefix ? event_names[i].starts_with(pattern.substr(0, pattern.size() - 1))
                  : event_names[i] == pattern)
      result |= set_of(static_cast<event_type>(i));
  constexpr auto only_by_name = set_of(event_type::deployment_restored, event_type::poll_voted);
  return pattern == "*" ? result & ~only_by_name : result;
}

} // namespace parley
