#pragma once

#include "persistence/backup/cluster/cluster_restore.hpp"

#include <map>

namespace parley {

/// A shipped file, and the place of its shipment in stored_backup::changes.
struct file_in_changes {
  std::string name;
  size_t shipment = 0;
};

using files_in_changes = std::map<file_ref, file_in_changes>;

/// Takes the rows of some entries, and may change them.
using change_sink = std::function<status(std::vector<effect>& batch)>;

/// Hands the changes from `from.changes[first]` on to `take`, in the order of each shard, and notes
/// the files that came with them. An error about damage names the nearest moment that works.
status replay_changes(const stored_backup& from, size_t first, const change_sink& take,
                      files_in_changes& files, const restore_progress& progress);

} // namespace parley
