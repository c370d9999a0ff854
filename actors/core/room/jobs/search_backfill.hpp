#pragma once

#include "actors/core/jobs/job.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/timeline/term_rows.hpp"

namespace parley::core {

/// Indexes the messages that were stored while search, or its prefixes, were off. It skips those
/// that the index has, and raises the conversation's `indexed` when it reaches the head.
job index_search(room_state& room, room_log& log, lookups& reads);

inline bool needs_search_index(const room_state& room) noexcept {
  return room.rules.search && !room.rules.writes_fail
         && term_rows::lacks_index(*room.conversation, room.rules.backfill_level());
}

} // namespace parley::core
