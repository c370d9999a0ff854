#pragma once

#include "schema/admin.hpp"
#include "schema/operations.hpp"

#include <optional>

namespace parley {

/// Returns the job that the schedule wants now: a backup if the last one in its target is too old,
/// else the weekly verification. A job that failed is repeated after a pause.
std::optional<admin::cluster_backup> due_backup_job(const operations& x, time_us now);

/// Returns true if a chain of shipments that has waited for a backup since `since` should get an
/// extra one now. Only a failure since then causes a pause.
bool is_extra_backup_due(const operations& x, time_us since, time_us now);

/// Returns the time of the last backup that was made; 0 if there was none.
time_us newest_backup_in(const operations& x);

} // namespace parley
