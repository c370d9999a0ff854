#pragma once

#include "schema/admin.hpp"
#include "schema/operations.hpp"

#include <optional>

namespace parley {

/// Returns the job that the schedule wants now: a backup if the last one in its target is too old,
/// else the weekly verification. A job that failed is repeated after a pause.
std::optional<admin::cluster_backup> due_backup_job(const operations& x, time_us now);

} // namespace parley
