#pragma once

#include "schema/cluster_settings.hpp"
#include "schema/command.hpp"
#include "schema/incarnation.hpp"

// A takeover has two steps. An operator orders it. The leader of shard 0 then fences the older
// incarnations (node/fence_watch.hpp) and notes that, which resumes what the restore had paused.

namespace parley::core {

/// Returns false if the change is none of those steps.
bool apply_takeover(const change_operations& x, cluster_settings& to, time_us now);

/// Returns the fact `incarnation`, with its id, its role and their times.
fact describe_incarnation(const standing& x, const takeover& state);

} // namespace parley::core
