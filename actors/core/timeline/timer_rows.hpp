#pragma once

#include "schema/keys.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"

#include <vector>

namespace parley::core {

/// The durable timers of a room or an inbox (docs/decisions/0056-richer-messages.md).
///
///   Y (owner, time, number)   one row for each task
///   T (time, owner)           one row for the owner's first task, by which its shard wakes it
///
/// The owner erases a task in the append that does it, so a task is done exactly once. It keeps
/// `first`, the time of its T row, in its own row, and writes that whenever a function here returns
/// true. So waking reads nothing more, and no task takes memory.
class timer_rows {
public:
  struct task {
    time_us at = 0;
    uint64_t number = 0;
    record::task what{};
  };

  timer_rows(keys::timer_owner owner, time_us& first) : owner_(owner), first_(first) {
    // nop
  }

  /// Adds a task. Returns true if it is the first one now.
  [[nodiscard]] bool add(const task& x, effect& to);

  /// Reads the tasks that may be due, and one more. All that were added must be durable.
  query next_tasks() const;

  /// Returns those of the rows of next_tasks() that are due, up to limits::tasks_at_once.
  static std::vector<task> due_among(const std::vector<row>& found, time_us now);

  /// Erases a task that is done in the same append.
  void erase(const task& x, effect& from) const;

  /// Moves the timer behind the first `done` rows of next_tasks(). Returns true if it has moved.
  [[nodiscard]] bool advance(const std::vector<row>& found, size_t done, effect& in);

private:
  bool move_to(time_us at, effect& in);

  keys::timer_owner owner_;
  time_us& first_; ///< 0: there is no task.
};

} // namespace parley::core
