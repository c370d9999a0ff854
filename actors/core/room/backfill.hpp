#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/members/people.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <vector>

namespace parley::core {

/// Format 9 did not note who gave a room's titles, and told no inbox of a name that the room has of
/// somebody who is no member. Erasing needs both. So such a room reads its timeline once, beside
/// its requests, when all nodes know format 10. Wipes wait for that.
///
/// The row says `noted` at the end. Until then a new life of the room begins again.
class backfill {
public:
  backfill(room_state& room, room_log& log, lookups& reads);

  static bool is_owed(const room_state& room) noexcept {
    return room.conversation && needs_backfill(*room.conversation) && !room.rules.upgrading;
  }

  /// Does nothing if it has begun.
  void begin();

private:
  void read_page(seq_t from);
  void look_at(const wire::message& record, people& strangers);
  void note(const people& strangers);
  void finish();

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  seq_t until_ = 0; ///< What follows was noted when it was written.
  bool has_begun_ = false;
};

} // namespace parley::core
