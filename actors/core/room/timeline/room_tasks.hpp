#pragma once

#include "actors/core/room/timeline/push_notes.hpp"
#include "actors/core/room/timeline/redaction.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Does the tasks of a room at their times: messages disappear, push notes are written, the room
/// moves among active rooms, lists get a change, and an app's timers fire.
///
///   put_task --> tick --> read the tasks --> do those that are due, in turns with requests
///
/// An expiry stores no record, which would move the conversation to the top of every list. Clients
/// know the time from the message.
class room_tasks {
public:
  room_tasks(room_state& room, room_log& log, lookups& reads, redaction& redactions,
             push_notes& notes, fifo<waiting_request>& backlog)
      : room_(room), log_(log), reads_(reads), redaction_(redactions), notes_(notes),
        backlog_(backlog) {
    // nop
  }

  /// Notices if the first task has changed. To be called after each step of the room.
  void follow_timer() {
    if (room_.timer() != planned_for_)
      plan(room_.now.steady);
  }

  /// Sets the deadline by the first task.
  void plan(std::chrono::microseconds not_before);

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
  void follow_up(const timer_rows::task& x);
  void ask_for(timer_rows::task x, wire::client_body what);
  void do_due_tasks(const std::vector<seq_t>& expired);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  redaction& redaction_;
  push_notes& notes_;
  fifo<waiting_request>& backlog_;
  bool is_due_ = false;
  time_us planned_for_ = 0;
  std::chrono::microseconds look_at_ = never;
  std::optional<std::vector<row>> found_; ///< The rows of the next tasks.
  std::vector<timer_rows::task> due_;     ///< Among them.
};

/// Returns true for the request that a room makes when an app's timer is due. Its task repeats
/// until end_repeats() is in the append that does the timer's work.
inline bool is_due_timer(const waiting_request& x) noexcept {
  return !x.from->session;
}

/// `number` is that of the task.
inline void end_repeats(room_log& log, const waiting_request& x, uint64_t number) {
  log.timers().erase({static_cast<time_us>(x.what.number), number}, log.rows());
}

} // namespace parley::core
