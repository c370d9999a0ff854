#pragma once

#include "schema/error.hpp"

#include <chrono>
#include <filesystem>

namespace parley {

/// From now on audit() writes to `file`; older lines go to `file` with a number, and in
/// the end away (limits::audit_files). A thread of its own writes, so that nobody who has
/// clients waits for a disk; of more lines than it can write the oldest are let go. What
/// was said is written before the process ends by std::quick_exit.
status open_audit_log(const std::filesystem::path& file);

/// Removes the lines of days before that of `oldest`, from all of its files.
void expire_audit_log(std::chrono::system_clock::time_point oldest);

} // namespace parley
