#pragma once

#include "actors/core/room/timeline/room_log.hpp"

#include <map>

namespace parley::core {

/// Slow mode, and the wait of newcomers. Admins and services are free of both. The times of the
/// last messages live in memory: a new life of the room may allow one more. A tenant's quota of
/// messages holds for everybody.
class room_pace {
public:
  room_pace(room_state& room, room_log& log) : room_(room), log_(log) {
    // nop
  }

  /// Whether a message may be sent now; then it counts. Postpones it if not.
  bool lets_send(const waiting_request& x) {
    auto& rules = *room_.conversation;
    return ((rules.slow == 0 && rules.newcomers == 0) || (lets_write(x) && takes_turn(x)))
           && (!room_.tenant_policy.limits_messages() || is_within_quota(x));
  }

  /// The same for edits and reactions, which only newcomers have to wait for.
  bool lets_write(const waiting_request& x);

  /// As lets_send(), for a message that mentions all members. Admins and services wait only for
  /// each other, so that a member cannot keep an announcement out.
  bool lets_mention_all(const waiting_request& x);

  /// A recalled mention of all can be corrected at once, but a recalled correction cannot.
  void on_recall(seq_t seq) noexcept {
    for (auto* x : {&any_mention_, &privileged_mention_})
      x->is_recalled |= seq == x->correctable;
  }

  /// Shortens all waits by `time`.
  void skip(std::chrono::microseconds time);

  /// Until then the room has to remember who wrote.
  std::chrono::microseconds needed_until() const noexcept {
    return needed_until_;
  }

private:
  struct last_mention_all {
    std::chrono::microseconds next_at{};
    seq_t correctable = 0; ///< Its seq, unless it was a correction.
    bool is_recalled = false;
  };

  bool takes_turn(const waiting_request& x);
  bool is_within_quota(const waiting_request& x);
  const record::member* bound_member(const origin& who) const;

  room_state& room_;
  room_log& log_;
  std::map<user_id, std::chrono::microseconds> sent_at_; ///< At most one for each member.
  std::chrono::microseconds needed_until_{};
  last_mention_all any_mention_;
  last_mention_all privileged_mention_; ///< By an admin or a service.
};

} // namespace parley::core
