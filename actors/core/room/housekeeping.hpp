#pragma once

#include "actors/core/room/moderation/case_book.hpp"

namespace parley::core {

/// Deletes what a conversation keeps for a time, besides messages (retention_line.hpp): entries of
/// its log, bans and invitations that are over, cases, and at last a dissolved room itself. The
/// conversation's row says when the next of them is `due`; its shard wakes it then.
class housekeeping {
public:
  housekeeping(room_state& room, room_log& log, lookups& reads, case_book& cases);

  /// Begins if something is due. `reclaimed`: no expired message is left on disk.
  void look(bool reclaimed);

private:
  void end_what_is_over(const rows& found);
  void delete_some(const rows& found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  case_book& cases_;
  bool reading_ = false;
};

} // namespace parley::core
