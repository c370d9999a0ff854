#pragma once

#include "persistence/log/log_recovery.hpp"
#include "persistence/open_file.hpp"

#include <condition_variable>
#include <map>
#include <mutex>
#include <stop_token>
#include <thread>

namespace parley {

/// Appends records to the log of a store. The log is a set of segments, which are filled once and
/// then overwritten: a sync that changes no file's size is cheaper.
///
///   free --> current --> full --its rows are in RocksDB--> free, or deleted if it was retired
///
/// A thread of its own fills the next segment with zeros, and notes the last record each second.
class log_writer {
public:
  /// Makes the directory of a new log, durably. It replaces what an unfinished attempt has left.
  static status create(const std::filesystem::path& data_dir);

  /// Goes on behind what recover_log has found, and never in a segment that it has replayed.
  log_writer(std::filesystem::path data_dir, log_identity identity, const found_log& found,
             uint64_t segment_bytes);
  ~log_writer();

  log_writer(const log_writer&) = delete;
  log_writer& operator=(const log_writer&) = delete;

  /// Syncs the records that were found, because the last process may have died before it did.
  /// Deletes the files that it was sorting. Call it first.
  status tidy_up() const;

  struct appended {
    uint64_t number = 0;
    size_t bytes = 0;
  };

  /// Writes one record and syncs it. After `storage_full` the log is as it was, after
  /// `storage_failed` its end is unknown. One thread at a time calls it.
  status append(std::span<const effect> batch, appended& out);

  /// Ensures that no segment of today is written to again, so that release() deletes all of them.
  /// No append may run meanwhile.
  void retire_segments();

  /// Frees the segments that have no record behind `position`. Any thread may call it.
  status release(uint64_t position);

private:
  enum class use : uint8_t { free, current, full, retired };

  struct segment {
    use state = use::free;
    uint64_t last = 0; ///< The number of its last record.
  };

  status open_next();
  status create_segment(uint64_t number, uint64_t bytes) const;
  bool needs_spare() const;
  void keep(const std::stop_token& ended);
  void note(uint64_t last);

  const std::filesystem::path dir_;
  const log_identity identity_;
  const uint64_t segment_bytes_;

  // Only for the thread that appends.
  record_encoder encoder_;
  open_file file_;
  uint64_t current_ = 0; ///< The number of the segment in `file_`.

  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::map<uint64_t, segment> segments_;
  uint64_t segments_made_ = 0;
  uint64_t end_ = 0; ///< In the current segment.
  uint64_t last_ = 0;
  uint64_t noted_ = 0;
  std::jthread keeper_;
};

} // namespace parley
