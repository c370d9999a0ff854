#pragma once

#include "schema/record.hpp"
#include "schema/rows/effect.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

namespace parley::core {

// A label is a tag or a room type of one tenant. A room has an entry under each of its labels, in
// the order of activity (docs/decisions/0078-queries-across-conversations.md).

user_id tag_label(std::string_view tenant, std::string_view tag);
user_id type_label(std::string_view tenant, std::string_view type);

inline bool has_labels(const record::conversation& x) noexcept {
  return (!x.tags.empty() || !x.type.empty()) && !x.dissolved;
}

/// Returns the time of the last message of the timeline, given the conversation's last record.
inline time_us sort_time_of(const record::conversation& x, ordinal_t ordinal,
                            time_us time) noexcept {
  return x.sort_time != 0 && x.sort_ordinal == ordinal ? x.sort_time : time;
}

/// The same, or the time at which the member has joined a room, if that was later.
inline time_us sort_time_for(const record::member& member, const record::conversation& x,
                             ordinal_t ordinal, time_us time) noexcept {
  auto has_joined_last = x.kind != wire::conversation_kind::direct && member.before == ordinal;
  return std::max(sort_time_of(x, ordinal, time),
                  has_joined_last ? std::min(member.since, time) : 0);
}

/// The entries of one room.
class order_rows {
public:
  /// Notes the entries that the disk has for the row that was just read.
  void load(conversation_id id, const record::conversation& x);

  /// Adds to `change` what must be written and erased with the row `x`.
  void follow(conversation_id id, const record::conversation& x, effect& change);

private:
  std::vector<key> keys_;
};

} // namespace parley::core
