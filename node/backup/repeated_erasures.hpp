#pragma once

#include "schema/admin.hpp"
#include "schema/recovery.hpp"

#include <vector>

namespace parley {

/// Returns the commands that repeat an erasure which a restore to the moment `restored` has undone.
/// There are none for another kind of finding, or for a file that the restored state does not have.
std::vector<admin::give_command> commands_to_repeat(const review_finding& x, time_us restored);

} // namespace parley
