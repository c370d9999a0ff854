#pragma once

#include "schema/record.hpp"
#include "schema/rights.hpp"

namespace parley::core {

/// Returns the role of non-members, or null if they may not watch the room.
inline const typed_role* watcher_role_of(const record::conversation& room, const room_type* type) {
  if (type == nullptr || type->watcher_role.empty() || room.kind != wire::conversation_kind::room
      || room.access != wire::room_access::open || room.dissolved || room.is_sealed()
      || room.import_until != 0)
    return nullptr;
  return find_named(type->roles, type->watcher_role);
}

} // namespace parley::core
