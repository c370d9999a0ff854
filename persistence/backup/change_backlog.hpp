#pragma once

#include "persistence/store.hpp"
#include "schema/file_ref.hpp"
#include "schema/limits/shipping.hpp"

#include <array>
#include <atomic>
#include <deque>
#include <mutex>
#include <vector>

namespace parley {

/// A file that a user of `shard` has stored.
struct new_file {
  shard_id shard;
  file_ref file;
};

/// A committed entry that waits to be shipped.
struct kept_change {
  uint64_t position = 0;
  frame entry{};
  std::vector<new_file> files{};
};

/// The committed changes that continuous backup has not shipped, in memory. Followers keep them
/// too, so a new leader goes on where the old one ended. A change's position is its index in Raft.
/// A single node counts its writes instead, and keeps all of them under shard 0.
///
/// The **beat** is a logical clock. One node raises it each second, every frame between nodes
/// carries it, and each entry is stamped with it. So no effect has a lower beat than its cause, and
/// the entries below any beat are a consistent state (docs/decisions/0086-continuous-backup.md).
///
/// Any thread may use it. No call waits for the target.
class change_backlog {
public:
  explicit change_backlog(size_t max_bytes = limits::backlog_bytes) : max_bytes_(max_bytes) {
    // nop
  }

  uint64_t beat() const noexcept {
    return beat_;
  }

  void raise_beat(uint64_t to) noexcept;

  /// Until it is told to keep changes, the backlog only notes their positions.
  void keep(bool yes) noexcept {
    keeps_ = yes;
  }

  // -- for the writers of rows --------------------------------------------------------------

  /// Takes an entry that a replica is about to apply to `disk`; `rows` is the entry decoded.
  void add(group_id group, uint64_t position, const frame& entry, const effect& rows,
           const row_view& disk);

  /// Notes that the rows have come up to `position` by a start or by a copy.
  void skip_to(group_id group, uint64_t position);

  /// Writes a batch of a single node to its store, and keeps it.
  status write(store& disk, std::span<const effect> batch, store::space from);

  // -- for shipping -------------------------------------------------------------------------

  /// Returns true while a write() that may have a lower beat than this is under way.
  bool is_writing_before(uint64_t beat) const noexcept {
    return writing_at_ < beat;
  }

  uint64_t last(shard_id shard) const;

  /// Returns true if no change after this position is missing.
  bool continues(shard_id shard, uint64_t position) const;

  /// Returns the next change after `position`; nothing if there is none, or if it was dropped.
  std::optional<kept_change> next(shard_id shard, uint64_t position) const;

  /// Gives up the changes up to `position`.
  void drop(shard_id shard, uint64_t position);

  /// Frees the changes that were given up. It may take a while, and delays no writer.
  void tidy();

  size_t bytes() const noexcept {
    return bytes_;
  }

private:
  struct shard_changes {
    mutable std::mutex mutex;
    uint64_t dropped = 0; ///< All later changes are kept.
    uint64_t last = 0;
    std::deque<kept_change> kept;
  };

  bool has_room() const noexcept {
    return keeps_ && bytes_ < max_bytes_;
  }

  void push(shard_id shard, kept_change x);

  size_t max_bytes_;
  std::atomic<bool> keeps_{false};
  std::atomic<uint64_t> beat_{0};
  std::atomic<uint64_t> writing_at_{UINT64_MAX};
  std::atomic<size_t> bytes_{0};
  uint64_t writes_ = 0; ///< Only the journal's thread uses it.
  std::array<shard_changes, shard_count> shards_;
};

} // namespace parley
