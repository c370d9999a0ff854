#pragma once

#include "actors/core/jobs/job.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/timeline/retention.hpp"

// Jobs that read a room's history once, to add what an earlier format did not store. Wipes wait for
// both, so they use the reserve of a full disk.

namespace parley::core {

/// Format 9 did not note who gave a room's titles, and told no inbox of a name that the room has of
/// somebody who is no member. Erasing needs both. The room's row says `noted` at the end.
job upgrade_room(room_state& room, room_log& log);

inline bool needs_upgrade(const room_state& room) noexcept {
  return room.conversation && needs_backfill(*room.conversation) && !room.rules.upgrading;
}

/// Adds the records from before format 14 to the index of core/timeline/involvement.hpp.
job index_room(room_state& room, room_log& log);

inline bool needs_index(const room_state& room) noexcept {
  return room.conversation && !room.is_direct() && room.conversation->involved_from != 1
         && room.rules.format >= record::format_with_jobs;
}

} // namespace parley::core
