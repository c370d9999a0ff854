#pragma once

#include <caf/fwd.hpp>

#include <functional>

namespace parley {

/// Calls `then` from another actor once all earlier audit lines would survive a kill of the
/// process, or after a second if the log's disk is stalled. It does not block.
void after_audit(caf::actor_system& system, std::function<void()> then);

} // namespace parley
