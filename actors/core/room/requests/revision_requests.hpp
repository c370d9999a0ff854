#pragma once

#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/room/moderation/room_pace.hpp"
#include "actors/core/room/timeline/edited_message.hpp"
#include "actors/core/room/timeline/late_writes.hpp"
#include "actors/core/room/timeline/redaction.hpp"

#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace parley::core {

/// What becomes of messages: edits, recalls and reactions for all, and hiding for oneself.
///
///   message (seq 5)  <--- Revised (row of 5) ---> edits: 9, 12   reactions: 2 x "+1"
///                                                        |  |
///   records:     ... 5 ...................... 9 ..12 ...+--+     each pushed like a message
///
/// A stored message never changes, but for a recall: that makes tombstones of 5, 9 and 12 where
/// they stand, so that nobody reads any more what they said. The record of a reaction is
/// recalled in the same way, and the reaction goes with it. An edit of a service also becomes a
/// tombstone once limits::edits_per_message later ones follow it.
class revision_requests {
public:
  revision_requests(room_state& room, room_log& log, lookups& reads, subjects& known,
                    redaction& redactions, inbox_checks& checks, exactly_once& results,
                    room_pace& pace, moderation_log& trail, push_notes& notes, late_writes& late);

  bool ready(const waiting_request& x, const wire::revise& body);
  void decide(const waiting_request& x, const wire::revise& body);
  bool ready(const waiting_request& x, const wire::hide& body);
  void decide(const waiting_request& x, const wire::hide& body);

  /// Recalls whatever stands at these places, without asking who may (wipes.hpp). False while it
  /// waits for rows; no request may be decided until it has returned true.
  bool recall_by_order(const origin& by, std::span<const seq_t> targets);

private:
  /// The message that the edit at the front changes, while its last version has this seq.
  struct known_version {
    seq_t seq = 0;
    edited_message message;
  };

  bool know_last_version(seq_t target);
  bool drops_edit(const origin& from, seq_t target);
  void revise(const waiting_request& x, const wire::revise& body);
  complaint edit(const origin& from, wire::revision& what, subject& of);
  void move_mentions(user_id by, const wire::content& before, const wire::revision& edit,
                     bool silent);
  judged_text judge(const origin& from, wire::revision& what);
  complaint may_recall(const origin& from, const subject& of) const;
  wire::revision recall(const origin& from, seq_t target);
  bool take_away(seq_t record, const subject& reaction);
  ec react(const origin& from, wire::revision& what, subject& of);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  subjects& subjects_;
  redaction& redaction_;
  inbox_checks& checks_;
  exactly_once& results_;
  room_pace& pace_;
  moderation_log& trail_;
  push_notes& notes_;
  late_writes& late_;
  std::optional<known_version> edited_;
};

} // namespace parley::core
