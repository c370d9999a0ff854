#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>

namespace parley {

/// Watches how much room a file system has, for bytes and for new files (inodes), so that
/// writes can be refused while they still fail cleanly: RocksDB cannot tell a write that met a
/// full disk from one that met a broken one, and flushes and compactions need room of their
/// own. One thread, but for `ask`.
class disk_space {
public:
  /// Very much of what the file system does not count.
  struct room {
    uint64_t bytes = UINT64_MAX;
    uint64_t files = UINT64_MAX;
  };

  /// Keeps `reserve` bytes of the file system of `path` free, and limits::disk_reserve_files;
  /// 0 never refuses.
  disk_space(std::filesystem::path path, uint64_t reserve);

  /// Whether `bytes` more may be written, to new files too. Asks the file system at most every
  /// 100 ms or 8 MiB, whichever comes first; others may fill it in between,
  /// which is what the reserve is for.
  bool allows(uint64_t bytes);

  /// Asks the file system what is free. Any thread; may block.
  room ask() const;

  /// The same for the bytes besides the reserve.
  uint64_t ask_spare() const {
    return std::max(ask().bytes, reserve_) - reserve_;
  }

private:
  using clock = std::chrono::steady_clock;

  std::filesystem::path path_;
  uint64_t reserve_;
  room free_{0, 0};
  uint64_t written_ = 0; ///< Since the file system was asked.
  clock::time_point asked_;
};

/// Returns the reserve for users' files, which stop earlier than messages. A reserve of 0 stays 0.
uint64_t upload_reserve(const std::filesystem::path& path, uint64_t reserve);

} // namespace parley
