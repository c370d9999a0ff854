#pragma once

#include "schema/peer/file_report.hpp"

#include <array>
#include <atomic>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

namespace parley {

/// Connects the file replicator, which may be waiting for the disk, with the controller, the
/// archiver and the metrics, which must not wait for it. Any thread.
class file_board {
public:
  /// What the file replicator has found (core/files/file_census.hpp).
  struct findings {
    file_report report;
    uint64_t recount_ended = 0;   ///< Each missing file was asked for, up to this recount.
    uint64_t recount_clean = 0;   ///< And it came, or is lost.
    uint64_t to_move = 0;         ///< Files on this disk that the bucket is not known to have.
    uint64_t bucket_failures = 0; ///< Jobs at the bucket that have failed.
    uint64_t lost_in_bucket = 0;  ///< Files that rows name and that the bucket has lost.
  };

  /// What the controller knows of the other nodes.
  struct surroundings {
    std::set<node_id> up;
    std::set<node_id> gone; ///< They are unreachable, and will not return.
    shard_set moving;       ///< Some replica of these has not yet fetched its files.
  };

  /// Asks for all files to be compared with the rows, within a second. Returns the number of
  /// that recount.
  uint64_t ask_for_recount() noexcept {
    return ++recount_;
  }

  uint64_t recount() const noexcept {
    return recount_;
  }

  findings found() const {
    std::lock_guard lock{mutex_};
    return found_;
  }

  void set(findings x) {
    std::lock_guard lock{mutex_};
    found_ = std::move(x);
  }

  surroundings around() const {
    std::lock_guard lock{mutex_};
    return around_;
  }

  void set(surroundings x) {
    std::lock_guard lock{mutex_};
    around_ = std::move(x);
  }

  /// Returns the voters that the shard's leader has named last. Empty: it was not heard yet.
  std::vector<node_id> voters(shard_id of) const {
    std::lock_guard lock{mutex_};
    return voters_[of.value];
  }

  void set_voters(shard_id of, std::vector<node_id> x) {
    std::lock_guard lock{mutex_};
    voters_[of.value] = std::move(x);
  }

private:
  mutable std::mutex mutex_;
  std::atomic<uint64_t> recount_{0};
  findings found_;
  surroundings around_;
  std::array<std::vector<node_id>, shard_count> voters_;
};

} // namespace parley
