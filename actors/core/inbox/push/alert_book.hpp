#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/push/alert_schedule.hpp"
#include "actors/core/inbox/push/alert_summary.hpp"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace parley::core {

/// Keeps the notification of each conversation with unread messages, and notes which devices
/// lack that. While a review or a device is pending, the inbox has a timer on disk that is due no
/// later. So a crash, a new leader or a passivation loses nothing.
///
/// With a valid alert_summary the book is **partial**: it reads an entry when its conversation
/// becomes active. It reads all others only for work that may concern them.
class alert_book {
public:
  static constexpr uint8_t waits_alone = alert_schedule::waits_alone;

  /// How the notifications of one device go.
  struct course {
    uint8_t failures = 0;
    time_us not_before = 0;
    conversation_id sending{};           ///< A notification of this one is under way ...
    std::optional<record::need> again{}; ///< ... and its state has changed since.
    bool has_new_token = false;          ///< The waits in unread rows were those of another token.
  };

  /// Returns from when on a provider's rate limit allows a notification.
  using provider_limit = std::function<time_us(device_id, push_kind)>;

  alert_book(inbox_state& state, inbox_io& io, provider_limit allowed_from);

  // -- reading --

  /// Adds the queries whose results load() takes.
  static void add_queries(const inbox_state& state, std::vector<query>& to);

  void load(std::span<const std::vector<row>> found, const std::function<void()>& then);

  bool is_partial() const noexcept {
    return is_partial_;
  }

  /// Takes rows of entries, unless they have changed since they were read.
  void take(const std::vector<row>& found);

  /// A limit has changed, so pending entries on disk may be due before the timer.
  void doubt_timer() noexcept;

  /// Continues the book's own work. Returns false while reviews and notifications must wait for
  /// entries that are being read or marked.
  bool go_on(bool has_notes);

  // -- entries --

  /// Returns null if nothing is shown or counted there. The conversation must be active or pending.
  record::alerted* find(conversation_id id);

  /// Makes the entry if there is none. It has to be written.
  record::alerted& at(conversation_id id) {
    return all_[id].row;
  }

  bool empty() const noexcept {
    return all_.empty();
  }

  alert_schedule& schedule() noexcept {
    return schedule_;
  }

  course& course_of(device_id device) {
    return courses_[device];
  }

  /// Notes that a device has to be sent at least this. That is a new notification, so it does not
  /// inherit the wait of one that waits alone.
  void add_lack(conversation_id id, device_id device, record::need what);

  /// Writes an entry, or erases it if it has nothing left.
  void write(conversation_id id, std::function<void()> then = [] {});

  /// Puts an entry for each conversation that the user is in, to be counted.
  void put_uncounted(effect& to);

  /// Marks all entries for a review, a batch in each step.
  void review_all();

  /// Erases all entries. A partial book only begins to read them, and has to be cleared again.
  void clear(effect& in);

  // -- sums --

  /// Returns the sum of the shares, and if asked for of the thread shares.
  uint32_t badge(bool with_threads = false) const;

  /// Returns true if another conversation has a notification.
  bool shows_other_than(conversation_id id) const;

  /// Returns the first time behind `after` at which something is due, or 0.
  time_us next_time(time_us after = 0) const;

  time_us timer() const noexcept {
    return timer_;
  }

private:
  struct entry {
    record::alerted row;
    uint32_t share = 0;        ///< As the totals have it.
    bool shown = false;        ///< Likewise.
    uint32_t thread_share = 0; ///< Likewise.
  };

  void read_all(const std::function<void()>& then);
  void mark_batch();
  void put(conversation_id id, effect& to);
  void put_summary(effect& to);
  void put_timer(effect& to);

  inbox_state& state_;
  inbox_io& io_;
  std::map<conversation_id, entry> all_;
  std::set<conversation_id> erased_; ///< While the book is partial.
  alert_schedule schedule_;
  std::map<device_id, course> courses_;
  uint64_t badge_ = 0;
  uint64_t thread_badge_ = 0;
  uint64_t shown_ = 0;
  alert_summary stored_;
  std::optional<conversation_id> marks_from_; ///< Where review_all() continues.
  time_us timer_ = 0;                         ///< As on disk; 0: there is none.
  time_us unread_due_ = 0; ///< When an entry that is only on disk may be due; 0: never.
  bool is_partial_ = false;
  bool is_busy_ = false;      ///< It reads all entries, or writes a batch of marks.
  bool checks_timer_ = false; ///< It has read all entries, and none may need the timer.
};

} // namespace parley::core
