#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/telemetry/job_board.hpp"
#include "schema/id_text.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

// A job is a short list of steps, which job_runner.hpp runs inside a room, an inbox or a keeper.
// Each step must be safe to repeat, and so must the whole job: an order may come twice, and before
// disk format 14 a job begins again after each restart.

namespace parley::core {

/// What a job needs of the room, inbox or keeper that runs it.
class job_host {
public:
  using continuation = std::function<void(const rows&)>;

  virtual ~job_host() = default;

  virtual user_id owner() const = 0;
  virtual const moment& now() const = 0;
  virtual uint16_t format() const = 0;
  virtual bool is_disk_full() const = 0;
  virtual actions& out() = 0;

  /// The rows that the current step writes.
  virtual effect& changes() = 0;

  /// Numbers an outbox row, and adds it to the changes.
  virtual void order(record::outbox row) = 0;

  // The rest is for the runner.

  /// Returns true if a read would see all that earlier steps have written.
  virtual bool is_ready() = 0;

  /// `then` gets a code only from a read of other shards.
  virtual void read(std::vector<query> queries, bool of_other_shards, continuation then) = 0;

  virtual void begin_step(bool uses_reserve) = 0;
  virtual bool has_changes() const = 0;

  /// Appends the changes, and confirms the orders once they are durable.
  virtual void end_step(std::vector<outbox_confirmed> confirms) = 0;
};

/// What a step returns.
struct progress {
  enum class kind : uint8_t { next_step, again, busy, waiting, go_to, finished };

  kind what;
  std::string text{};       ///< What the job waits for, or the step to go to.
  bool is_expected = false; ///< As in job_status.

  static progress next_step() {
    return {kind::next_step};
  }

  /// The step has handled a page, and runs again.
  static progress again() {
    return {kind::again};
  }

  /// The step has begun a read or a write of its own. It keeps the turn, and runs again after the
  /// owner's next event.
  static progress busy() {
    return {kind::busy};
  }

  /// The step runs again after a pause, or after job_runner::wake().
  static progress wait_for(std::string what, bool is_expected = false) {
    return {kind::waiting, std::move(what), is_expected};
  }

  static progress go_to(std::string_view step) {
    return {kind::go_to, std::string{step}};
  }

  static progress finished() {
    return {kind::finished};
  }
};

/// What a step gets.
struct step_input {
  job_host& host;
  record::job& cursor; ///< `after` and `seq` are empty when a step begins.
  const std::vector<std::vector<row>>& found;
};

struct job_step {
  std::string_view name; ///< Unique in its job. It is stored, and operators see it.
  std::function<progress(step_input)> run;
  std::function<std::vector<query>(const record::job&)> reads{}; ///< Before each run.
  bool reads_other_shards = false;
  bool follows_outbox = false; ///< Before each run, the owner's outbox has no row of job::awaits.
};

struct job {
  record::job_kind kind;
  uint64_t number = 0; ///< Tells apart an owner's jobs of one kind.
  std::string of{};    ///< The owner, as operators name it.
  std::string tenant{};

  /// It leads to free space, so it also runs on a full disk. Other jobs wait for space.
  bool uses_reserve = false;

  /// Something begins it again after a restart, so it stores its cursor.
  bool resumes = true;

  /// An order begins it again soon, so it need not keep its owner awake during a long wait.
  bool may_park = false;

  /// Returns what all steps wait for, or nothing.
  std::function<std::string_view()> blocked_by{};

  /// Selects the outbox rows that job_step::follows_outbox waits for.
  std::function<bool(const record::outbox&)> awaits{};

  std::vector<job_step> steps{};
};

} // namespace parley::core
