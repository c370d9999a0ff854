#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/list/list_store.hpp"

#include <functional>
#include <memory>

namespace parley::core {

class conversation_excerpt;
class cursor_writer;
class known_devices;
class presence;

/// The push notifications of one user (docs/decisions/0057-push-notifications.md).
///
///   set_push --> push_tokens: where devices are reached
///   missed_messages, before_change --> alert_reviews: what they are to show
///                                        --> alert_book: that, on disk, and who lacks it
///                                        --> alert_sender --push_job--> notifier
///
/// These parts exist only for a user who has used push, so all others pay one null check.
class pushes {
public:
  pushes(inbox_state& state, inbox_io& io, presence& people, known_devices& devices,
         cursor_writer& cursors, list_store& store);
  pushes(const pushes&) = delete;
  pushes& operator=(const pushes&) = delete;
  ~pushes();

  /// Reads the user's rows, if the account says that there are any.
  void load(std::function<void()> then);

  /// Returns true if a conversation that becomes active must bring its row `keys::alerted`.
  bool reads_with_list() const;
  void take_rows(const std::vector<row>& found);

  void decide(const waiting_request& x, const wire::set_push& body);
  void decide(const waiting_request& x, const wire::ask_push& body);
  void decide(const waiting_request& x, const wire::quiet_hours& body);
  void execute(uint64_t ticket, const test_push& x);
  void on(const missed_messages& x);
  void on(const push_result& x);

  /// Takes an order to drop a token.
  void drop(const token_news& x);

  /// The user has read, muted or left a conversation. To be called before that is written, so that
  /// no crash keeps the change and loses its review.
  void before_change(conversation_id id) {
    if (parts_)
      expect_review(id);
  }

  /// The same when a block ends: what was unread before it counts again.
  void before_return(conversation_id id);

  /// The same for a block or a setting, which concerns all conversations.
  void before_change_of_all();

  /// Starts what is due. To be called after each step of the inbox.
  void go_on() {
    if (parts_)
      start_what_is_due();
  }

  /// Returns the number on the app's icon, without what was read or muted since its last review.
  uint32_t badge() const;

  /// Returns true if a review is pending, so that the conversation must not rest.
  bool needs(conversation_id id) const;

  bool has_token() const;

  /// Returns whether a message in the user's list was pushed, as far as that is still known. The
  /// result lasts until the next step.
  wire::delivery_step explain(const conversation_excerpt& seen, const wire::message& x);

  /// Gives each device its whole burst again, when the clock was moved.
  void forget_rates();

  /// Erases the tokens of a closed account, also in the books of their owners.
  void release_tokens();

  std::chrono::microseconds deadline() const noexcept {
    return look_at_;
  }

  /// Returns true if all that is left waits on disk for timer().
  bool idle() const noexcept {
    return is_idle_;
  }

  /// Returns when the inbox is to be woken, or 0.
  time_us timer() const noexcept;

private:
  struct parts;

  parts& made();
  void expect_review(conversation_id id);
  void start_what_is_due();

  std::unique_ptr<parts> parts_;
  std::chrono::microseconds look_at_ = never;
  bool is_idle_ = true;
  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  known_devices& devices_;
  cursor_writer& cursors_;
  list_store& store_;
};

} // namespace parley::core
