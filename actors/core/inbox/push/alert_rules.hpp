#pragma once

#include "actors/core/inbox/people/presence.hpp"
#include "actors/core/timeline/gone_messages.hpp"

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace parley::core {

/// The notes of one conversation, combined.
struct noted_messages {
  seq_t seq = 0;  ///< The highest one.
  seq_t ring = 0; ///< The highest one that is a call.
  std::optional<bool> crowded{};
  seq_t own = 0;   ///< A message of the user that lies outside the others which are read.
  seq_t first = 0; ///< The oldest record that retention keeps, if it has deleted unread ones.
};

/// The rows of a conversation that a review reads. The messages point into them.
class conversation_excerpt {
public:
  /// Returns the queries for a review with these notes.
  static std::vector<query> queries(conversation_id id, user_id user, const record::mailbox& box,
                                    const record::alerted& now, const noted_messages& notes);

  explicit conversation_excerpt(const rows& found);

  /// Returns null if it was not read.
  const wire::message* find(seq_t seq) const;

  /// Returns true if only mentions notify. The members must have been counted.
  bool is_crowded(const settings_ptr& settings) const;

  std::optional<record::conversation> room;
  std::optional<record::member> member; ///< The user.
  seq_t first = 0;                      ///< Retention has deleted what is before it.
  wire::message head;                   ///< Its seq is 0 if there is none.
  bool is_member = false;               ///< As the room has it, of which the inbox learns later.
  seq_t read = 0; ///< As the room has it. It is ahead of the inbox if the user wrote while offline.
  std::map<seq_t, wire::message> messages;
  std::set<seq_t> hidden;
  std::map<seq_t, seq_t>
    followed; ///< The roots of the newest followed threads, and how far each is read.
  std::map<seq_t, record::mention> by_name; ///< The unread mentions of the user ...
  std::map<seq_t, record::mention> of_all;  ///< ... and of all members.
  excluded_messages excluded;
  size_t members = 0; ///< Counted only for a first token.
};

/// A rule by which a message does not notify. Backends see its name: DO NOT CHANGE one.
struct alert_rule {
  std::string_view name{};
  std::string_view reason{};

  bool empty() const noexcept {
    return name.empty();
  }
};

/// Decides which message of a conversation a user's devices show, and what it adds to the badge.
class alert_rules {
public:
  alert_rules(const inbox_state& state, presence& people, const record::mailbox& box,
              const conversation_excerpt& seen, bool crowded);

  /// Brings `x` up to date. Returns what devices have to be sent for that, if anything.
  std::optional<record::need> review(record::alerted& x, const noted_messages& notes) const;

  /// Returns the rule by which a message does not notify, or an empty one. It may have been read.
  alert_rule why_not(const wire::message& x) const;

private:
  bool mentions_user(const wire::message& x) const;
  struct pick {
    record::alert_kind kind = record::alert_kind::withdrawal;
    seq_t seq = 0;
  };

  alert_rule why_none() const;
  bool counts_only_mentions() const;
  uint64_t unread() const;
  uint32_t share() const;
  uint32_t thread_share() const;
  pick newest_unread(const record::alerted& x, seq_t noted) const;
  pick choose(const record::alerted& x, const noted_messages& notes) const;

  const inbox_state& state_;
  presence& people_;
  const record::mailbox& box_;
  const conversation_excerpt& seen_;
  bool crowded_;
  std::map<seq_t, record::mention> mentions_; ///< Those that are unread and count.
};

} // namespace parley::core
