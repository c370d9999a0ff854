#pragma once

#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "schema/limits/push.hpp"

#include <set>
#include <vector>

namespace parley::core {

/// Adds the users whom a message or an edit mentions. An empty id stands for all members.
void note_mentions(const wire::message& x, std::set<user_id>& out);

/// Tells the inboxes of members that they may have missed messages. Each inbox decides what its
/// devices show (core/inbox/push/pushes.hpp).
///
///   message or recall --> a task, in its append --> after the delay: a note for all members
///   mention or ring ----> a note for those users, in its append
///
/// Where only mentions notify, only a mention of all has such a task. Above
/// limits::notified_members the note names nobody, and the outbox relay fans it out. Without a push
/// app nothing is written.
class push_notes {
public:
  push_notes(room_state& room, room_log& log, const audience& online)
      : room_(room), log_(log), online_(online) {
    // nop
  }

  /// The next message of `from` says this.
  void on_message(const origin& from, const wire::content& x) {
    if (is_wanted())
      note_message(from, x);
  }

  /// The next message is a reply. Its followers are notified also where only mentions notify.
  void on_reply(const origin& from, std::vector<user_id> followers);

  /// The next record recalls a message.
  void on_recall();

  /// Some messages have disappeared.
  void on_expiries();

  /// A message has become a tombstone. on_recall() or on_expiries() follows.
  void on_redacted(seq_t seq, const std::set<user_id>& mentioned, bool is_reply);

  /// Retention has deleted these records. Plans no task, because the append may be dropped.
  void on_deleted(const std::vector<row>& records);

  /// An edit has added or removed the mentions of these users.
  void on_mentions_edited(std::vector<user_id> users);

  /// The user has hidden messages.
  void on_hidden(user_id user);

  /// Writes the note whose task is due, and plans the next one if more was written since.
  void write_planned();

private:
  bool is_wanted() const noexcept {
    return room_.settings && room_.settings->push.is_on();
  }

  time_us delay() const noexcept;
  void note_message(const origin& from, const wire::content& x);
  bool takes_ring();
  bool may_have_notified_all(seq_t seq) const;
  bool removal_concerns_all();
  void plan(seq_t seq, time_us written);
  bool is_large() const noexcept;
  void put_fan_out(seq_t seq, time_us due);
  std::vector<user_id> members_behind(seq_t seq) const;
  void put(record::push_note x);

  room_state& room_;
  room_log& log_;
  const audience& online_;
  seq_t last_ = 0; ///< The last record that needs a note; 0: it was written in an earlier life.
  time_us last_time_ = 0;
  time_us next_note_ = 0; ///< Not before then.
  std::chrono::microseconds next_ring_{};
  bool removal_notifies_all_ = false; ///< The removed message may be on every phone.
};

} // namespace parley::core
