#pragma once

#include "persistence/backup/cluster/restore_point.hpp"
#include "persistence/store.hpp"
#include "schema/peer/file_report.hpp"

#include <filesystem>

// The row keys::restoring() keeps nodes from starting in a store. Its value is a checkpoint: a
// digest of the state that is being restored, and the number of shards that have the backup's rows.
// Those shards may also have some of the state's changes, which can be applied again.

namespace parley {

/// Returns the checkpoint that the shards below `loaded`, among `shards`, have the backup's rows.
effect checkpoint_of_restore(const stored_backup& from, shard_set shards, uint8_t loaded);

/// Returns a checkpoint from which no restore resumes.
effect empty_checkpoint();

/// Sets `loaded` to that of the store's checkpoint, or to 0 unless it is for the same backup,
/// timeline, moment and shards.
status read_checkpoint(const row_view& rows, const stored_backup& from, shard_set shards,
                       uint8_t& loaded);

/// Deletes the users' files that an unfinished restore has left in `data_dir`, unless it was of the
/// same state. Another state may lack them, for example because they were erased.
status discard_files_of_other_restore(const row_view& rows, const stored_backup& from,
                                      shard_set shards, const std::filesystem::path& data_dir);

} // namespace parley
