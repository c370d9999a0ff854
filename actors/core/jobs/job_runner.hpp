#pragma once

#include "actors/core/jobs/job.hpp"

#include <memory>
#include <optional>
#include <vector>

namespace parley::core {

/// Runs the jobs of one room, inbox or keeper, a step at a time and in turns. It is no actor, and
/// wakes nobody: an outbox row repeats a job's order until the last step confirms it.
///
///   start --> read the cursor --> [outbox empty?] --> [read] --> run --> append with the cursor
///                                        ^                                      |
///                                        +------ when durable, or after a pause-+
///
/// The runner owns what all jobs have in common: the cursor, pacing, retries of reads, the policy
/// for a full disk, the joining of repeated orders, and the reports for operators.
class job_runner {
public:
  explicit job_runner(job_host& host) : host_(host) {}

  /// Begins a job, unless it is running. Its end confirms the order, if there is one.
  void start(job what, const outbox_confirmed& order = {});

  /// Returns false if no such job is running. Otherwise its end also confirms this order.
  bool join(record::job_kind kind, uint64_t number, const outbox_confirmed& order = {});

  /// Stops a job, and adds the deletion of its cursor to `change`.
  void cancel(record::job_kind kind, effect& change);

  /// Stops all jobs, because their owner is deleted with their cursors. A step may call it.
  void cancel_all();

  /// Ends the pauses of all jobs, because something has happened that they may wait for.
  void wake() noexcept;

  /// Counts something that a waiting job has achieved outside its steps.
  void note_progress(record::job_kind kind);

  /// Returns true if step() has something to do.
  bool is_due() const noexcept;

  /// Returns true when a job's turn is over, and false while it waits for the disk. In a room, no
  /// request may be decided in between.
  bool step();

  bool is_running(record::job_kind kind) const noexcept;

  /// Returns nothing unless such a job waits.
  std::string_view waits_for(record::job_kind kind) const noexcept;

  user_id owner() const {
    return host_.owner();
  }

  size_t size() const noexcept {
    return jobs_.size();
  }

  /// When the next pause ends.
  std::chrono::microseconds deadline() const noexcept;

private:
  struct running;
  using running_ptr = std::shared_ptr<running>;

  running* find(record::job_kind kind) const noexcept;
  job_id id_of(const running& x) const;
  key cursor_key(record::job_kind kind, uint64_t number) const;
  bool keeps_cursor(const running& x) const;
  job_board* board() const;
  bool has_rows(const running_ptr& x, const std::function<std::vector<query>()>& queries,
                bool of_other_shards = false);
  bool load_cursor(const running_ptr& x);
  std::optional<progress> check_outbox(const running_ptr& x);
  progress run_step(const running_ptr& x);
  void apply(running& x, const progress& result);
  void advance(running& x, size_t step);
  void pause(running& x, const progress& why);
  void save_cursor(running& x);
  void report(const running& x) const;
  void remove(running& x, bool has_finished);

  job_host& host_;
  std::vector<running_ptr> jobs_; ///< The first one that is due has the next turn.
  running_ptr current_;           ///< It has begun its turn.
};

} // namespace parley::core
