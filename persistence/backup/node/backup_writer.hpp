#pragma once

#include "persistence/backup/node/backup_check.hpp"
#include "persistence/backup/node/backup_record.hpp"
#include "persistence/backup/node/file_copy.hpp"
#include "persistence/disk_space.hpp"
#include "persistence/live_files.hpp"
#include "schema/error.hpp"

#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace parley {

class disk_cipher;

/// What is backed up, while its node works with it.
struct backup_source {
  std::filesystem::path data_dir;
  std::shared_ptr<const store> rows;
  std::shared_ptr<const file_store> files;
  std::shared_ptr<const disk_cipher> cipher; ///< None: it is plain.
  uint64_t reserve = 0;                      ///< Bytes that stay free where the backups are.
  option_values options{};                   ///< Those of the node.

  // Only a node of a cluster has these two.

  /// Returns the number of shards in which the node votes.
  std::function<size_t()> shards_held{};

  /// Has the node fetch the files that it lacks. The result tells whether that attempt has ended.
  std::function<std::function<bool()>()> fetch_files{};
};

struct backup_order {
  std::filesystem::path directory; ///< Where backups are kept.
  uint64_t keep = 0;               ///< So many of the newest; 0: all.
  bool allow_missing_files = false;
  standing by{};
};

/// Bytes that a backup has, is done with, and had to copy.
struct backup_progress {
  uint64_t number = 0;
  uint64_t bytes = 0; ///< 0: that is not known yet.
  uint64_t done = 0;
  uint64_t copied = 0;
  uint64_t damaged = 0; ///< Files of users that are not what they were, and are left out.
  uint64_t missing = 0; ///< Files of users that its rows name and that it lacks.
};

/// Makes one backup (backup_record.hpp has the layout), a step at a time.
///
///   count the files of users -> list those of the store -> copy these -> fetch missing files
///     -> copy the files -> check that the rows name no others -> name it
///
/// From the list on the backup is the store as it was at that moment: what was acknowledged
/// before is in it. What the backup before has unchanged gets another name there, nothing
/// else. So only what is new is ever read, and compared with its checksums: damage does
/// not take the place of what was whole.
///
/// Everything is copied as it stands on disk, encrypted if it is.
///
/// What a crash leaves is not taken for a backup, and removed by the next one. One thread,
/// which may block.
class backup_writer {
public:
  backup_writer(backup_source from, backup_order order, time_us now);
  ~backup_writer();

  /// Whether that was the last step; with an error the backup is gone, and the text is one
  /// line for the operator.
  bool step(status& result);

  /// Ends the backup as a step with an error does.
  bool cancel(status& result);

  const backup_progress& progress() const noexcept {
    return progress_;
  }

  /// Whether the next step would only look whether the node has fetched its files.
  bool waits() const noexcept {
    return static_cast<bool>(fetch_ended_);
  }

private:
  enum class phase { begin, count, rows, fetch, contents, check, rest, done };

  /// A file that is to be in the backup.
  struct part {
    std::string name; ///< From the data directory, and from the backup's.
    uint64_t size = 0;
    std::string text{};     ///< If there is some, this is in it, whatever the disk says.
    std::string checksum{}; ///< Of rows that never change.
    bool of_user = false;   ///< Named by what is in it.
  };

  class earlier_backup;
  class row_check;

  bool end_step(status& result);
  status go_on();
  status next_phase();
  status begin();
  status open_directory();
  status read_identity();
  status count_some();
  status list_rows();
  status fetch_some();
  status list_contents();
  status check_some();
  status list_rest();
  status take(part&& x);

  /// Its sum, if it is now a file of this one as well.
  std::optional<std::string> take_from_earlier(const part& x);

  status write(const part& x);
  status copy_some();
  void leave_out_damaged();
  status add(const std::string& name, const std::string& sum, uint64_t bytes);
  status finish();
  status let_go_of_old();
  status check_room();

  backup_source from_;
  backup_order order_;
  backup_record record_;
  backup_progress progress_;
  phase phase_ = phase::begin;
  disk_space space_;
  open_file lock_;
  std::filesystem::path half_made_;
  std::unique_ptr<earlier_backup> earlier_;

  std::shared_ptr<const void> kept_;   ///< The files of users, until they are copied.
  std::unique_ptr<live_files> pinned_; ///< And those of the store.
  bool had_space_ = false;             ///< When that began.

  std::unique_ptr<const row_view> moment_; ///< The rows as they were listed.
  absent_files absent_;                    ///< Of the shards before ...
  uint8_t next_shard_ = 0;                 ///< ... this one.
  unsigned fetches_ = 0;
  std::function<bool()> fetch_ended_;

  std::vector<std::string> buckets_; ///< Directories of users' files.
  size_t next_bucket_ = 0;
  std::deque<part> parts_; ///< To come.
  part copied_;            ///< What `copy_` is about.
  std::optional<file_copy> copy_;
  std::unique_ptr<row_check> check_;

  open_file sums_;
  fast_sha256 sums_hash_;
  uint64_t sums_bytes_ = 0;
};

} // namespace parley
