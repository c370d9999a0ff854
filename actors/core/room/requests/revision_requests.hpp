#pragma once

#include "actors/core/room/cached_rows.hpp"
#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/room/moderation/room_pace.hpp"
#include "actors/core/room/timeline/exactly_once.hpp"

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
/// recalled in the same way, and the reaction goes with it.
class revision_requests {
public:
  revision_requests(room_state& room, room_log& log, lookups& reads, inbox_checks& checks,
                    exactly_once& results, room_pace& pace, moderation_log& trail);

  bool ready(const waiting_request& x, const wire::revise& body);
  void decide(const waiting_request& x, const wire::revise& body);
  void decide(const waiting_request& x, const wire::hide& body);

  /// Recalls whatever stands at these places, without asking who may (wipes.hpp). False while it
  /// waits for rows; no request may be decided until it has returned true.
  bool recall_by_order(const origin& by, std::span<const seq_t> targets);

  /// Messages in memory.
  size_t size() const noexcept {
    return subjects_.size();
  }

private:
  /// A record that somebody changes.
  struct subject {
    enum kind : uint8_t { nothing, message, reaction, words_of_event };

    kind is = nothing; ///< Also what was recalled.
    user_id by{};
    time_us time = 0;
    record::revised now{};
    seq_t stands_at = 0; ///< The message to which this record has put a reaction.
    std::string text{};  ///< Of a reaction or an event.

    /// Whether a member may ask for that. The words of events go by order only.
    bool takes(wire::revision_kind x) const noexcept {
      return is == message || (is == reaction && x == wire::revision_kind::recall);
    }
  };

  using reactor_key = std::pair<seq_t, user_id>;

  struct reactions {
    record::reacted now;
  };

  /// The rows with messages that are recalled and their edits, and those with digests of them.
  struct redacted_rows {
    std::map<key, frame> messages;
    std::vector<row> results;
    std::map<seq_t, std::vector<row>> reacted;
  };

  static subject subject_of(const wire::message& x);

  bool know_subjects(std::span<const reactor_key> wanted);
  void learn(const reactor_key& who, std::span<const std::vector<row>> found);
  void forget_some();
  bool can_recall(seq_t target) const;
  bool know_recalls(std::span<const seq_t> targets);
  bool know_redacted(const std::vector<seq_t>& targets);
  void load_redacted(const std::vector<seq_t>& targets);
  void load_results(const std::set<seq_t>& messages, redacted_rows rows);
  std::vector<seq_t> with_edits(seq_t target) const;

  void revise(const waiting_request& x, const wire::revise& body,
              std::optional<redacted_rows> rows);
  void write(seq_t target, cached<subject>& of);
  ec edit(const origin& from, wire::revision& what, subject& of);
  ec may_recall(const origin& from, const subject& of) const;
  wire::revision recall(const origin& from, seq_t target, redacted_rows& rows);
  bool take_away(seq_t record, const subject& reaction);
  ec react(const origin& from, wire::revision& what, subject& of);
  void redact(seq_t target, seq_t by, redacted_rows& rows);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  inbox_checks& checks_;
  exactly_once& results_;
  room_pace& pace_;
  moderation_log& trail_;
  std::map<seq_t, cached<subject>> subjects_;
  std::map<reactor_key, cached<reactions>> reactions_;
  std::optional<redacted_rows> redacted_; ///< Of the request at the front.
};

} // namespace parley::core
