#pragma once

#include "schema/wire.hpp"

namespace parley::core {

/// Returns true if the event names members, or stands for one that would.
inline bool is_about_members(const wire::event& x) noexcept {
  return x.kind == wire::event_kind::members_changed
         || (!x.members.empty() && x.kind != wire::event_kind::created);
}

inline bool is_skipped(const wire::event& x, wire::skipped_events skip) noexcept {
  using enum wire::skipped_events;
  return skip == events || (skip == members && is_about_members(x))
         || (skip == hidden && x.kind == wire::event_kind::members_changed);
}

} // namespace parley::core
