#pragma once

#include "persistence/backup/cluster/restore_point.hpp"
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

/// Loads the rows and files of some shards, and nothing else.
status load_shards(const stored_backup& from, shard_set shards, store& rows,
                   const file_sink& take_file, const restore_progress& progress);

/// Empties all shards, and keeps nodes from starting in the store until end_of_restore().
effect beginning_of_restore();

/// Returns the rows that make loaded shards the store of the incarnation `next`.
effect rows_of_node(const backup_manifest& manifest, const incarnation& next, shard_set shards,
                    const frame& settings);

/// Loads some shards into a store that no node has started with, and writes `service.token` into
/// `data_dir` unless it is a copy. No node starts there until the caller has written
/// end_of_restore(); a second call begins anew.
///
/// The store gets a new incarnation, whose id is drawn at the first start, and the settings of
/// restored_state.hpp. A takeover first fences its parent in the target.
status restore_shards(const stored_backup& from, restore_as choice, shard_set shards, store& rows,
                      const std::filesystem::path& data_dir, const file_sink& take_file,
                      const restore_progress& progress);

effect end_of_restore();

/// Restores one shard after the other into `scratch`, which it makes and removes. Checks the rows
/// as `parleyctl store check` does, and each file against its hash. Goes on after damage,
/// notes damaged files in the target for the next backup, and returns the first error. Of shipped
/// changes it checks that all objects are there and whole.
status verify_backup(const stored_backup& x, const std::filesystem::path& scratch,
                     const restore_progress& progress);

} // namespace parley
