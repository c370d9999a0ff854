#pragma once

#include "actors/core/room/timeline/push_notes.hpp"
#include "actors/core/room/timeline/redaction.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Does the tasks of a room at their times: messages disappear, and push notes are written.
///
///   put_task --> tick --> read the tasks --> do those that are due, in turns with requests
///
/// An expiry stores no record, which would move the conversation to the top of every list. Clients
/// know the time from the message.
class room_tasks {
public:
  room_tasks(room_state& room, room_log& log, lookups& reads, redaction& redactions,
             push_notes& notes)
      : room_(room), log_(log), reads_(reads), redaction_(redactions), notes_(notes) {
    // nop
  }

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
  void plan(std::chrono::microseconds not_before);
  void do_due_tasks(const std::vector<seq_t>& expired);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  redaction& redaction_;
  push_notes& notes_;
  bool is_due_ = false;
  time_us planned_for_ = 0;
  std::chrono::microseconds look_at_ = never;
  std::optional<std::vector<row>> found_; ///< The rows of the next tasks.
  std::vector<timer_rows::task> due_;     ///< Among them.
};

} // namespace parley::core
