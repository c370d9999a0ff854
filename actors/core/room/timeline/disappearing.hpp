#pragma once

#include "actors/core/room/requests/key_log_requests.hpp"
#include "actors/core/room/requests/send_requests.hpp"
#include "actors/core/room/timeline/redaction.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Messages that disappear: the setting, and the tasks that sends have left for it.
///
///   send: `expires`, task --> tick --> read the tasks --> redact, in turns with requests
///
/// An expiry stores no record, which would move the conversation to the top of every list. Clients
/// know the time from the message.
class disappearing {
public:
  disappearing(room_state& room, room_log& log, lookups& reads, redaction& redactions,
               send_requests& sends, key_log_requests& keys);

  bool ready(const waiting_request& x, const wire::set_disappearing& body);
  void decide(const waiting_request& x, const wire::set_disappearing& body);

  /// Notices if the first task has changed. To be called after each step of the room.
  void follow_timer() {
    if (room_.timer() != planned_for_)
      plan(room_.now.steady);
  }

  /// Returns true if tasks have become due, so that step() is to be called.
  bool look();

  bool is_due() const noexcept {
    return is_due_;
  }

  /// Does some tasks. Returns false while it waits for the disk; until it has returned true, no
  /// request may be decided.
  bool step();

  /// When to look next.
  std::chrono::microseconds deadline() const noexcept {
    return look_at_;
  }

private:
  ec may_set(const origin& from) const;
  void set(const waiting_request& x, uint32_t seconds);
  void plan(std::chrono::microseconds not_before);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  redaction& redaction_;
  send_requests& sends_;
  key_log_requests& keys_;
  bool is_due_ = false;
  time_us planned_for_ = 0;
  std::chrono::microseconds look_at_ = never;
  std::optional<std::vector<row>> found_; ///< The rows of the next tasks.
  std::vector<timer_rows::task> due_;     ///< Among them.
};

} // namespace parley::core
