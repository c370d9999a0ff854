#pragma once

#include "schema/command.hpp"

namespace parley::core {

/// Makes the change, and returns its result in `shown`. After a refusal `to` is to be dropped, and
/// `shown` has the fact `reason`. The caller has checked the target of a schedule.
ec apply(const change_operations& x, operations& to, time_us now, facts& shown);

/// Lists the operators without their hashes.
facts describe_operators(const operations& x);

/// Shows the schedule, the last failures, and the backups with the newest first.
facts describe_backups(const operations& x);

} // namespace parley::core
