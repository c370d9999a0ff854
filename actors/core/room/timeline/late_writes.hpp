#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

/// Decides what a write with `unseen_from` marks as read. If its author had seen all messages, it
/// is an ordinary write. Otherwise it is late: it moves the author's read position only to what
/// they had seen, and is itself left out of their unread count.
class late_writes {
public:
  late_writes(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {
    // nop
  }

  /// Returns false while it reads the last record that the author had seen.
  bool know(user_id author, seq_t unseen_from) {
    return unseen_from == 0 || has_seen_all(author, unseen_from)
           || know_ordinal(last_seen(author, unseen_from));
  }

  /// To be called just before the write is stored in the timeline.
  shown_in decide(user_id author, seq_t unseen_from, bool is_message) {
    return unseen_from == 0 ? shown_in::timeline : put(author, unseen_from, is_message);
  }

private:
  seq_t last_seen(user_id author, seq_t unseen_from) const;
  bool has_seen_all(user_id author, seq_t unseen_from) const;
  bool know_ordinal(seq_t seq);
  shown_in put(user_id author, seq_t unseen_from, bool is_message);
  void put_seen(user_id author);

  room_state& room_;
  room_log& log_;
  lookups& reads_;

  // The record that was read last.
  seq_t seen_ = 0;
  ordinal_t seen_ordinal_ = 0;
  user_id event_by_; ///< Its sender, if it is an event.

  // The last write that was not late. A client may send the next one before it has the answer.
  user_id last_author_;
  seq_t last_seq_ = 0;
};

} // namespace parley::core
