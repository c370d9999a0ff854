#pragma once

#include "actors/core/telemetry/stall_history.hpp"
#include "actors/threads/step_clock.hpp"
#include "schema/limits/stalls.hpp"

#include <caf/fwd.hpp>

#include <string>
#include <typeinfo>

// The stall recorder. Actors time their steps (observed.hpp), I/O loops their turns, and the
// journal its syncs. All times are those of the step_clock.

namespace parley {

/// The stalls of this process.
core::stall_history& stalls();

inline bool is_stall(step_clock::time began, step_clock::time ended) noexcept {
  return ended - began > limits::stall_after;
}

/// Counts, keeps and logs the stall, unless this thread has recorded one within it: a slow sync is
/// not also a slow step of the journal, and a slow step is not also a slow turn.
void record_stall(core::stall x, step_clock::time began, step_clock::time ended);

/// Adds what only the actor's state or the message's content can tell. It runs after the step, so
/// the message may have been moved from.
using step_describer = void (*)(caf::scheduled_actor& actor, caf::mailbox_element& message,
                                core::stall& out);

/// Records the step that has just ended, at step_clock::last(). `describe` may be null.
[[gnu::cold]] void record_stalled_step(caf::scheduled_actor& actor, caf::mailbox_element& message,
                                       step_clock::time began, step_describer describe);

/// Returns the name of a type without its namespaces.
std::string short_name_of(const std::type_info& type);

} // namespace parley
