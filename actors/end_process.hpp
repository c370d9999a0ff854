#pragma once

#include "actors/log.hpp"

#include <atomic>
#include <cstdlib>

namespace parley {

/// Whether somebody has begun to end the process.
inline std::atomic_flag process_ends;

/// Ends the process for a reason that the log says last: what it would go on
/// with is not to be trusted, and nothing acknowledged is lost by it.
template <class... Values>
[[noreturn]] void end_process(log::line<std::type_identity_t<Values>...> why,
                              const Values&... values) {
  if (!process_ends.test_and_set()) {
    log::say(log::level::critical, why, values...);
    std::quick_exit(1); // Not before the logs are written (node/log/log_queue.hpp).
  }
  for (;;)
    process_ends.wait(true); // Somebody else is at it.
}

} // namespace parley
