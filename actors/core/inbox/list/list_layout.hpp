#pragma once

#include "actors/core/inbox/list/conversation_list.hpp"
#include "schema/keys.hpp"
#include "schema/rows/effect.hpp"

#include <string_view>
#include <vector>

namespace parley::core {

// The index of a user's resting conversations. DO NOT CHANGE: it is on disk.
//
// A conversation is in one scope for the whole list, and in one for each of its tags. Within a
// scope it is in one of eight groups. Each group has a view ordered by activity, a view ordered by
// id, and its totals. A page merges the views of the groups that its filter accepts.
//
// The view by activity serves both orders, because most conversations end with a message. One whose
// sort time differs is in two further views instead, one for each order.
namespace list_layout {

/// The bits of a group.
inline constexpr uint8_t hidden = 1;
inline constexpr uint8_t left_room = 2;
inline constexpr uint8_t unread = 4;
inline constexpr uint8_t groups = 8;

/// The views that belong to no scope.
inline constexpr uint32_t active = 16;   ///< Conversations that were written after their last rest.
inline constexpr uint32_t rested = 17;   ///< Ordered by the number of the rest.
inline constexpr uint32_t changed = 18;  ///< Ordered by the version of the list.
inline constexpr uint32_t alerts = 21;   ///< The totals of notifications (alert_summary.hpp).
inline constexpr uint32_t contacts = 22; ///< The rows of a contact_index.

/// The view of guest rooms or of past conversations, oldest first.
constexpr uint32_t by_age(record::list_place x) noexcept {
  return x == record::list_place::past ? 19 : 20;
}

/// Two scopes may share a view, so readers check each row against their filter.
constexpr uint32_t view_of(uint64_t scope, uint8_t group, bool by_id) noexcept {
  return static_cast<uint32_t>(scope << 8) | (by_id ? groups : 0u) | group;
}

constexpr uint32_t split_view_of(uint64_t scope, uint8_t group, bool by_sort_time) noexcept {
  return view_of(scope, group, false) | (by_sort_time ? 64u : 32u);
}

/// The number under which a view that is ordered by activity has this time.
constexpr uint64_t newest_first(time_us x) noexcept {
  return ~static_cast<uint64_t>(std::max<time_us>(x, 1));
}

/// The value of `mailbox::tenant`. It is never 0.
uint64_t tenant_of(std::string_view tenant);

uint64_t scope_of(uint64_t tenant, std::string_view tag);
uint8_t group_of(const list_entry& x);

/// Returns the rest of a counted conversation, without its number and its devices.
record::rest rest_of(const list_entry& x, time_us now);

/// Returns the conversation as its rest describes it.
list_entry entry_of(record::mailbox box);

std::vector<key> keys_of(user_id user, conversation_id id, const record::rest& x);

/// Returns the totals in a row, or zeros.
record::list_totals totals_in(const std::vector<row>& found);

void add(record::list_totals& to, const record::rest& x);
void subtract(record::list_totals& from, const record::rest& x);

} // namespace list_layout

} // namespace parley::core
