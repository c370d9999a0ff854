#pragma once

#include "actors/end_process.hpp"
#include "actors/log.hpp"
#include "schema/assertion.hpp"

// What a running node does when a PARLEY_ASSERT fails. A room or an inbox can be loaded again from
// the disk, so only that actor ends. Anywhere else, such as in storage or Raft, the process ends.

namespace parley {

/// True while this thread runs a step of a room or an inbox.
inline thread_local bool is_in_isolated_step = false;

/// The handler for nodes in tests.
inline void end_process_on_assertion(const failed_assertion& x) {
  end_process("event=assertion-failed file={} line={} condition={}", x.file, x.line, x.condition);
}

/// The handler for all other nodes.
inline void isolate_assertion(const failed_assertion& x) {
  if (!is_in_isolated_step)
    end_process_on_assertion(x);
  log::error("event=assertion-failed file={} line={} condition={}", x.file, x.line, x.condition);
  throw x;
}

/// Calls `step`. Returns false if an assertion failed in it; the caller must then discard the
/// step's actions and its state.
template <class Step>
[[nodiscard]] bool run_isolated(Step step) {
  struct scope {
    scope() noexcept {
      is_in_isolated_step = true;
    }

    ~scope() {
      is_in_isolated_step = false;
    }
  };

  try {
    scope isolated;
    step();
    return true;
  } catch (const failed_assertion&) {
    return false;
  }
}

} // namespace parley
