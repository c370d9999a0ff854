#pragma once

#include "actors/core/room/cached_rows.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <span>
#include <string>
#include <utility>

namespace parley::core {

/// A record that a request changes or refers to.
struct subject {
  enum kind : uint8_t { nothing, message, reaction, words_of_event, vote };

  kind is = nothing; ///< Also what was recalled.
  user_id by{};
  time_us time = 0;
  record::revised now{};
  seq_t stands_at = 0; ///< The message to which this record has put a reaction or a vote.
  std::string text{};  ///< Of a reaction or an event.
  seq_t thread = 0;    ///< The message in whose thread it is a reply.

  bool apart = false; ///< It belongs only to a thread.

  struct {
    size_t options = 0; ///< 0: the message is no poll.
    size_t votes = 0;
    time_us ends = 0;
  } poll{};

  /// Whether a member may ask for that. The words of events go by order only.
  bool takes(wire::revision_kind x) const noexcept {
    return is == message || (is == reaction && x == wire::revision_kind::recall);
  }
};

/// The records that were changed or referred to lately, and how users have reacted to them. Edits,
/// reactions, replies and recalls all change one row of a message, so they share this copy of it.
class subjects {
public:
  using reactor_key = std::pair<seq_t, user_id>;

  struct reactions {
    record::reacted now;
  };

  subjects(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {
    // nop
  }

  /// Returns true if each record is known, and how the user has reacted to it unless that is
  /// nobody. Reads them if not.
  bool know(std::span<const reactor_key> wanted);

  bool know(seq_t target, user_id reactor = {}) {
    reactor_key wanted{target, reactor};
    return know({&wanted, 1});
  }

  /// Returns null unless the record is known, and the conversation keeps it.
  cached<subject>* find(seq_t target);

  /// The same, and null unless it is a message that stands, and that this user may name.
  subject* message_for(const origin& who, seq_t target);

  /// Returns null unless it is known.
  cached<reactions>* find(const reactor_key& who);

  /// Adds a record of the append that is being built.
  void add(seq_t seq, subject x);

  /// Puts the row that says what has become of a known record.
  void write(seq_t target);

  /// Puts the row with a known user's reactions and vote.
  void write(const reactor_key& who);

  /// Puts the rows that hide a known record from a user.
  void put_hidden(user_id user, seq_t target);

  /// Only between requests: what the one at the front has loaded stays.
  void forget_some();

  size_t size() const noexcept {
    return records_.size();
  }

private:
  void learn(const reactor_key& who, std::span<const std::vector<row>> found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  std::map<seq_t, cached<subject>> records_;
  std::map<reactor_key, cached<reactions>> reactions_;
};

/// Puts the row that says what has become of a message, and meters its annotations.
void put_revised(const room_state& room, room_log& log, seq_t target, record::revised& x);

constexpr bool is_reaction(wire::revision_kind x) noexcept {
  return x == wire::revision_kind::react || x == wire::revision_kind::unreact;
}

} // namespace parley::core
