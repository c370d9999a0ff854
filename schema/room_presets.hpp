#pragma once

#include "schema/rights.hpp"

#include <array>
#include <span>

namespace parley {

/// The room types that a `preset` names. A type is stored with its preset's values filled in, so a
/// change here reaches only types that are declared afterwards.
std::span<const room_type> room_presets();

/// The fields of a preset that `without` can name.
inline constexpr auto preset_fields = std::to_array<std::string_view>(
  {"hide_member_events", "threads_apart", "push_every_message", "watcher_role"});

/// Returns the type that a request declares: its preset, if any, with its own fields applied.
room_type declared_type(const wire::room_type& x);

} // namespace parley
