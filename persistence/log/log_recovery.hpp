#pragma once

#include "persistence/log/log_record.hpp"
#include "schema/error.hpp"

#include <filesystem>
#include <functional>
#include <map>
#include <span>

namespace parley {

/// Returns the directory of the log below a data directory, and the paths in that.
std::filesystem::path log_directory(const std::filesystem::path& data_dir);
std::filesystem::path segment_path(const std::filesystem::path& data_dir, uint64_t segment);
std::filesystem::path note_path(const std::filesystem::path& data_dir);
std::filesystem::path sorting_directory(const std::filesystem::path& data_dir);

/// The state of a log on disk.
struct found_log {
  uint64_t last = 0;                     ///< The number of the last record.
  std::map<uint64_t, uint64_t> segments; ///< The last record of each that is replayed, or 0.
};

/// Reads the log of a data directory, and calls `replay` with the batch of each record behind
/// `position`, in order. It changes nothing, and nobody may write there meanwhile.
///
/// Each record is synced before the next one is written. So a record that is missing at the end was
/// torn by a crash, and never acknowledged. It is damage if a later record is found anywhere, or if
/// the note says that there was one.
status recover_log(const std::filesystem::path& data_dir, const log_identity& of, uint64_t position,
                   const std::function<void(uint64_t, std::span<const effect>)>& replay,
                   found_log& out);

} // namespace parley
