#pragma once

#include "persistence/backup/cluster/timelines.hpp"
#include "persistence/backup/node/backup_writer.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "schema/admin.hpp"

#include <memory>
#include <mutex>

namespace parley {

/// Returns the retry options for a backup, a verification or a restore. They log long delays.
retry_options retries_of_job();

/// This node's store, files and S3 settings.
struct backup_context {
  backup_source local;
  std::shared_ptr<file_store> files;
  std::shared_ptr<file_bucket> bucket; ///< Null without --files.
  s3_options s3;
  shared_keys key; ///< Empty without --backup-key.

  /// Null unless this node was restored from a target.
  std::shared_ptr<const restore_note> restored{};

  /// The node has run since it was restored, so its backlog counts from the restored state.
  bool is_first_start = false;

  /// Returns the note of the restore that began this incarnation, or null.
  const restore_note* note_of(const standing& x) const;

  /// The place has the keys of this moment. If one has the name `writing`, it comes first, so that
  /// all nodes write a backup with one key.
  object_place place_of(const std::string& target, const std::string& writing = {}) const;

  /// The same with retries_of_job().
  object_place place_of_job(const std::string& target, const std::string& writing = {}) const;

  /// Tells keys apart, and reveals nothing of them.
  std::string name_of_key() const;

  /// Returns why this node cannot write backups there. Sends no request.
  status check(const std::string& target) const;

  /// Returns why this node cannot take part in another node's backup or shipment.
  status admit(const admin::backup_step& x) const;

  /// Opens a user's file. A leader that was just elected may lack the newest files, so the first
  /// missing one of a job waits until the node has fetched them.
  part_reader open_file(shard_id shard, const file_ref& file, std::once_flag& fetched,
                        const std::stop_token& stop) const;
};

} // namespace parley
