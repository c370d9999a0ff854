#pragma once

#include "actors/core/session/logged_reads.hpp"
#include "schema/error.hpp"

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

namespace parley {

/// From now on audit() writes to audit.log in `dir`, and log_read() to reads.log. Older lines go to
/// files with a number, and in the end away (limits::audit_files). Each log has a thread that
/// writes, so that nobody who has clients waits for a disk; of more lines than it can write the
/// oldest are let go. What was said is written before the process ends by std::quick_exit.
status open_audit_logs(const std::filesystem::path& dir);

/// Without such files, the lines of both go to the node's log, whatever its level is.
void send_audit_lines_to_log();

/// Returns false if too many lines wait for the disk. Without open_audit_logs(), the line goes to
/// the program's own log.
bool log_read(const core::read_line& x);

/// Returns the last lines of the audit log, oldest first. From any thread.
std::vector<std::string> last_audit_lines();

/// Removes the lines of days before that of `oldest`, from all files of both logs.
void expire_audit_logs(std::chrono::system_clock::time_point oldest);

} // namespace parley
