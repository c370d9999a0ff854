#pragma once

#include "node/options/options.hpp"
#include "schema/error.hpp"

#include <string>
#include <vector>

namespace parley {

/// From now on log:: (actors/log.hpp) writes to standard error, and to a file if the
/// operator wants one, by a thread of its own (log_queue.hpp). Each second the log says
/// what it had to leave out. Call once.
status open_log(const node_options& how);

/// Opens the file again by its name, for somebody may have moved it away. On an error the log
/// goes on in the old one. Nothing to do without a file.
status reopen_log();

/// Returns the last lines, oldest first. From any thread.
std::vector<std::string> last_log_lines();

/// Waits until what was said is written, but not for ever. std::quick_exit does it, too.
void finish_log();

} // namespace parley
