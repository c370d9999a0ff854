#pragma once

#include "persistence/backup/node/needed_files.hpp"
#include "persistence/files/file_store.hpp"
#include "schema/peer/file_report.hpp"

#include <array>
#include <chrono>
#include <deque>
#include <optional>
#include <vector>

namespace parley::core {

/// A file that the rows of a shard name and that this node lacks.
struct missing_file {
  file_ref file;
  shard_id shard;
};

/// Finds the files that this node lacks, hands them out to be fetched, and counts what is left.
///
///   idle --due--> counting --> listing --> fetching --> idle
///                     +------nothing is missing--------^
///
/// That is one round over a shard. It reads the rows twice, so that the number of missing files is
/// known early and only one page of them is in memory. A round is clean if each missing file was
/// fetched or is lost. Rounds are repeated, with growing pauses, until one finds nothing missing.
class file_census {
public:
  using time = std::chrono::microseconds;

  /// How the attempt to fetch a file ended.
  enum class result {
    fetched,
    failed, ///< A node that may have it did not answer, or the disk refused it.
    lost,   ///< No node has it.
  };

  /// With `has_bucket` no file counts as missing: this node need not have any.
  file_census(const file_store& files, const row_view& rows, bool has_bucket = false);

  /// Sets whether the rows of the shard are here. Rows that are new begin a round, unless the
  /// node is `alone`, and so has no source to fetch from.
  void hold(shard_id shard, bool yes, bool alone = false);

  /// Begins a round over the shard when its pause is over.
  void suspect(shard_id shard);

  /// Begins a round over every shard without a pause, if `number` is higher than before.
  void recount(uint64_t number);

  void begin_due_rounds(time now);

  bool has_to_read() const;

  /// Compares rows with the disk, up to the first page that has files.
  void read_some(time now);

  /// Returns the next file to fetch. Each must be answered with `ended`.
  std::optional<missing_file> next(time now);
  void ended(const missing_file& x, result how, time now);

  /// Leaves the epoch at 0.
  file_report report() const;

  /// Returns the highest recount for which every shard here has ended a round, or a clean one.
  uint64_t recount_ended() const;
  uint64_t recount_clean() const;

  /// Returns some lost files of each shard whose number of them has changed since the last call.
  std::vector<missing_file> take_lost();

private:
  enum class phase { idle, counting, listing, fetching };

  struct round {
    phase is = phase::idle;
    uint64_t recount = 0; ///< The latest one when it began.
    std::optional<needed_files> rows{};
    uint64_t found = 0;
    uint64_t failed = 0;
    uint64_t lost = 0;
    std::vector<file_ref> some_lost{};
  };

  struct shard_state {
    bool held = false;
    bool complete = false; ///< It has had a clean round.
    bool due = false;
    time pause{};
    time next_at{};
    uint64_t missing = 0;
    uint64_t lost = 0;
    uint64_t recount_ended = 0;
    uint64_t recount_clean = 0;
    size_t open = 0; ///< Files that are queued or being fetched.
    round current{};
  };

  std::optional<shard_id> shard_to_read() const;
  bool read_page(shard_id shard, time now);
  uint64_t lowest(uint64_t shard_state::* recount) const;
  bool is_still_missing(const missing_file& x) const;
  void end_round_if_done(shard_id shard, time now);

  const file_store& files_;
  const row_view& rows_;
  bool has_bucket_;
  std::array<shard_state, shard_count> shards_;
  std::deque<missing_file> queue_; ///< At most one page.
  std::vector<missing_file> lost_;
  uint64_t recount_ = 0;
};

} // namespace parley::core
