#pragma once

#include "persistence/backup/cluster/backup_target.hpp"
#include "persistence/objects/file_parts.hpp"
#include "persistence/store.hpp"
#include "schema/peer/file_report.hpp"

#include <filesystem>
#include <functional>

namespace parley {

/// Is told of the bytes of the backup that were just read. An error from it ends the work.
using restore_progress = std::function<status(uint64_t bytes)>;

/// Takes one file of a shard out of a backup.
using file_sink = std::function<status(shard_id, const file_ref&, const part_reader&)>;

/// A backup, and the target that has it.
struct stored_backup {
  backup_target& target;
  backup_manifest manifest;
};

/// Loads some shards into a store that no node has started with, and writes `service.token` into
/// `data_dir`. No node starts there until the caller has written end_of_restore(); a second call
/// begins anew.
///
/// Webhooks and push apps come back switched off, and the backups' schedule is removed, so that a
/// trial reaches nobody and prunes nothing.
status restore_shards(const stored_backup& from, shard_set shards, store& rows,
                      const std::filesystem::path& data_dir, const file_sink& take_file,
                      const restore_progress& progress);

effect end_of_restore();

/// Restores one shard after the other into `scratch`, which it makes and removes. Checks the rows
/// as `parleyctl store check` does, and each file against its hash.
status verify_backup(const stored_backup& x, const std::filesystem::path& scratch,
                     const restore_progress& progress);

} // namespace parley
