#pragma once

#include "actors/core/room/moderation/case_book.hpp"

namespace parley::core {

/// Deletes what a conversation keeps for a time, besides messages (retention_line.hpp): entries of
/// its log, bans and invitations that are over, and cases. The conversation's row says
/// when the next of them is `due`; its shard wakes it then.
class housekeeping {
public:
  housekeeping(room_state& room, room_log& log, lookups& reads, case_book& cases);

  /// Begins if something is due.
  void look();

private:
  void end_what_is_over(const rows& found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  case_book& cases_;
  bool reading_ = false;
};

} // namespace parley::core
