#pragma once

#include "persistence/store.hpp"
#include "schema/error.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace parley {

/// Where RocksDB lives below a node's data directory.
std::filesystem::path rocksdb_directory(const std::filesystem::path& dir);

/// Makes `dir` ready to hold a store: creates it if need be, durably, and
/// refuses one that cannot be written or that holds something else. An error's
/// text is one line for the operator. docs/internals/disk.md has the layout.
status prepare_data_directory(const std::filesystem::path& dir);

/// For who looks into a directory that no node uses: while it lives, none can. Leaves no
/// trace on disk.
class reading_lock {
public:
  reading_lock() = default;
  ~reading_lock();

  reading_lock(const reading_lock&) = delete;
  reading_lock& operator=(const reading_lock&) = delete;

  /// Refuses a directory that a node uses, in one line for the operator.
  status take(const std::filesystem::path& dir);

private:
  int fd_ = -1;
};

/// For the operator, in one line: what is damaged in `dir`, and what to do.
status damaged_directory(const std::filesystem::path& dir, const std::string& what);

/// Refuses rows in a format that this program does not know. `marked`: they say which one
/// they have.
status check_format(const row_view& rows, const std::filesystem::path& dir, bool& marked);

/// Lists a directory without `lost+found`, which even an empty volume has.
std::vector<std::filesystem::path> contents_of(const std::filesystem::path& dir);

} // namespace parley
