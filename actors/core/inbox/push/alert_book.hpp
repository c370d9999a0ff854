#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace parley::core {

/// Keeps the notification of each conversation with unread messages, and notes which devices
/// lack that. While a review or a device is pending, the inbox has a timer on disk that is due no
/// later. So a crash, a new leader or a passivation loses nothing.
class alert_book {
public:
  /// As the `failures` of a lack: its `not_before` holds back only this notification, and not the
  /// device. DO NOT CHANGE: it is stored.
  static constexpr uint8_t waits_alone = UINT8_MAX;

  /// How the notifications of one device go.
  struct course {
    uint8_t failures = 0;
    time_us not_before = 0;
    conversation_id sending{};           ///< A notification of this one is under way ...
    std::optional<record::need> again{}; ///< ... and its state has changed since.
  };

  /// Returns from when on a provider's rate limit allows a notification.
  using provider_limit = std::function<time_us(const record::alerted&, const record::lack&)>;

  alert_book(inbox_state& state, inbox_io& io, provider_limit allowed_from)
      : state_(state), io_(io), allowed_from_(std::move(allowed_from)) {
    // nop
  }

  /// Takes the rows of the inbox's tasks, and reads its own.
  void load(const std::vector<row>& tasks, const std::function<void()>& then);

  /// Returns null if nothing is shown or counted there.
  record::alerted* find(conversation_id id);

  /// Makes the entry if there is none. It has to be written.
  record::alerted& at(conversation_id id) {
    return all_[id];
  }

  std::vector<conversation_id> ids() const;

  /// The conversations that wait for a review or a device.
  const std::set<conversation_id>& pending() const noexcept {
    return pending_;
  }

  course& course_of(device_id device) {
    return courses_[device];
  }

  /// Notes that a device has to be sent at least this. That is a new notification, so it does not
  /// inherit the wait of one that waits alone.
  void add_lack(conversation_id id, device_id device, record::need what);

  /// Returns from when on the device may be sent what it lacks. A new ring does not wait.
  time_us due(const record::alerted& x, const record::lack& of) const;

  /// Writes an entry, or erases it if it has nothing left.
  void write(conversation_id id, std::function<void()> then = [] {});

  /// Puts an entry for each conversation that the user is in, to be counted.
  void put_uncounted(effect& to);

  /// Erases all entries.
  void clear(effect& in);

  /// Returns the sum of the shares.
  uint32_t badge() const;

  /// Returns true if another conversation has a notification.
  bool shows_other_than(conversation_id id) const;

  /// Returns the first time behind `after` at which something is due, or 0.
  time_us next_time(time_us after = 0) const;

  time_us timer() const noexcept {
    return timer_;
  }

private:
  void put(conversation_id id, effect& to);
  void put_timer(effect& to);

  inbox_state& state_;
  inbox_io& io_;
  provider_limit allowed_from_;
  std::map<conversation_id, record::alerted> all_;
  std::set<conversation_id> pending_;
  std::map<device_id, course> courses_;
  time_us timer_ = 0; ///< As on disk; 0: there is none.
};

} // namespace parley::core
