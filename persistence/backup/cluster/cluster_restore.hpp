#pragma once

#include "persistence/backup/cluster/restore_point.hpp"
#include "persistence/objects/file_parts.hpp"
#include "persistence/store.hpp"
#include "schema/peer/file_report.hpp"

#include <filesystem>
#include <functional>
#include <map>

namespace parley {

/// Is told of the bytes of the backup that were just read. An error from it ends the work.
using restore_progress = std::function<status(uint64_t bytes)>;

/// Takes one file of a shard out of a backup.
using file_sink = std::function<status(shard_id, const file_ref&, const part_reader&)>;

/// Where a restore puts some shards.
struct restore_site {
  shard_set shards;
  store& rows;
  file_sink take_file;
  restore_progress progress;
};

/// Loads the rows and files of the shards, and nothing else. Sets `settings` to the last change of
/// shard 0's settings, even if that shard is not loaded.
status load_shards(const stored_backup& from, const restore_site& to, frame& settings);

/// Does the same, with a checkpoint after each shard (restore_checkpoint.hpp). Keeps the first
/// `loaded` shards, and empties the others first.
status resume_shards(const stored_backup& from, uint8_t loaded, const restore_site& to,
                     frame& settings);

/// Does the same for shards that have the backup, and the changes before `from.changes[first]`.
status load_changes(const stored_backup& from, size_t first, const restore_site& to,
                    frame& settings);

/// Adds a shard's rows of some kinds to `out`, as the backup has them without its changes. Reads
/// only the pieces that it needs.
status read_backup_rows(const stored_backup& from, shard_id shard, std::string_view kinds,
                        std::map<key, frame>& out);

/// Empties all shards but the first `kept`, and keeps nodes from starting in the store until
/// end_of_restore().
effect beginning_of_restore(uint8_t kept = 0);

/// Returns the rows that make loaded shards the store of the incarnation `next`.
effect rows_of_node(const backup_manifest& manifest, const incarnation& next, shard_set shards,
                    const frame& settings);

effect end_of_restore();

/// Chooses a state, calls `chosen` to get a progress for it, and restores one shard after the other
/// into `scratch`, which it makes and removes. Checks the rows as `parleyctl store check` does, and
/// each file against its hash. Of shipped changes it checks that all objects are there and whole.
///
/// Goes on after damage, and returns the first error. Notes in the target make the next backup
/// replace damaged files, and make continuous backup begin a new chain.
status verify_backup(backup_target& in, const restore_wish& wish,
                     const std::filesystem::path& scratch, stored_backup& out,
                     const std::function<restore_progress()>& chosen);

} // namespace parley
