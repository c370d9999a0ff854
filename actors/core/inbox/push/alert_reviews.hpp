#pragma once

#include "actors/core/inbox/delivery/cursor_writer.hpp"
#include "actors/core/inbox/push/alert_rules.hpp"
#include "actors/core/inbox/push/push_tokens.hpp"

#include <map>
#include <vector>

namespace parley::core {

/// Reviews conversations: reads each from its leader, applies the alert_rules, and writes which
/// devices lack the result. Then it confirms the notes, so none waits for a provider. No room is
/// woken.
class alert_reviews {
public:
  alert_reviews(inbox_state& state, inbox_io& io, list_store& store, presence& people,
                cursor_writer& cursors, alert_book& book, const push_tokens& tokens)
      : state_(state), io_(io), store_(store), people_(people), cursors_(cursors), book_(book),
        tokens_(tokens) {
    // nop
  }

  void take(const missed_messages& x);

  /// Notes on disk that a conversation needs a review, if anything of it is shown or counted.
  void expect(conversation_id id);

  /// The same for all conversations.
  void expect_all();

  /// Starts the reviews that are due, up to limits::reviews_at_once, and activates their
  /// conversations.
  void go_on();

  /// Tells an operator whether the last record of a conversation notifies, or why not.
  void explain(uint64_t ticket, conversation_id id);

  bool has(conversation_id id) const {
    return waiting_.contains(id) || running_.contains(id);
  }

  bool idle() const noexcept {
    return waiting_.empty() && running_.empty();
  }

private:
  /// The notes that one review answers.
  struct cause {
    noted_messages notes;
    std::vector<uint64_t> versions; ///< Of their outbox rows.
    time_us due = 0;                ///< Of the newest.
  };

  void start(conversation_id id, const cause& why);
  void read(conversation_id id, const cause& why);
  void finish(conversation_id id, cause why, const rows& found);
  void postpone(conversation_id id);
  void confirm(conversation_id id, const std::vector<uint64_t>& versions);

  inbox_state& state_;
  inbox_io& io_;
  list_store& store_;
  presence& people_;
  cursor_writer& cursors_;
  alert_book& book_;
  const push_tokens& tokens_;
  std::map<conversation_id, cause> waiting_;
  std::map<conversation_id, bool> running_; ///< And whether something has changed since its read.
};

} // namespace parley::core
