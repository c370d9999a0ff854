#pragma once

#include "persistence/backup/node/backup_writer.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "schema/admin.hpp"

#include <memory>
#include <mutex>

namespace parley {

/// This node's store, files and S3 settings.
struct backup_context {
  backup_source local;
  std::shared_ptr<file_store> files;
  std::shared_ptr<file_bucket> bucket; ///< Null without --files.
  s3_options s3;
  shared_keys key; ///< Empty without --backup-key.

  /// The place has the keys of this moment. If one has the name `writing`, it comes first, so that
  /// all nodes write a backup with one key.
  object_place place_of(const std::string& target, const std::string& writing = {}) const;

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
