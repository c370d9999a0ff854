#pragma once

#include "persistence/backup/cluster/backup_target.hpp"
#include "persistence/backup/cluster/shard_layout.hpp"
#include "persistence/objects/file_parts.hpp"
#include "persistence/store.hpp"

#include <functional>

namespace parley {

/// The rows and files that a node uploads.
struct upload_source {
  const row_view& rows;

  /// Opens a file of a shard. The reader returns `unknown_file` if it is not to be had.
  std::function<part_reader(shard_id, const file_ref&)> open_file;

  /// Is told of the bytes that were read, and of those that were uploaded. It may pause, and an
  /// error from it ends the upload.
  std::function<status(uint64_t read, uint64_t uploaded)> pace;

  bool allow_missing_files = false;

  /// Is told of each damaged object in the target before it is replaced.
  std::function<void(const std::string& why)> on_damage = [](const std::string&) {};

  /// Runs each check of an object that is reused, so that its cost can be measured.
  std::function<status(const std::function<status()>&)> run_check = [](auto& check) {
    return check();
  };
};

/// Uploads the pieces and files of a shard that the target lacks. It reads the pieces that it
/// reuses, and replaces damaged ones. Files are too large for that: it replaces those that a
/// verification has found damaged.
///
/// Without a layout in `history` it reads all rows. A row ends its piece if the hash of its key
/// says so, so a change of one row moves no other piece's bounds. With a layout it reads only the
/// changed rows, and uploads them as deltas. A piece is replaced instead if much of it has changed,
/// or if it has content that the store no longer has: so no backup keeps what was erased before it.
///
/// Sets `layout` for the next backup.
status upload_shard(const upload_source& from, shard_id shard, const shard_history& history,
                    backup_target& to, shard_backup& out, shard_layout& layout);

/// Does the same without a history.
status upload_shard(const upload_source& from, shard_id shard, backup_target& to,
                    shard_backup& out);

} // namespace parley
