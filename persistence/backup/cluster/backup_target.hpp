#pragma once

#include "persistence/objects/checked_objects.hpp"
#include "schema/backup.hpp"
#include "schema/operations.hpp"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace parley {

/// The place where the backups of one cluster are kept. DO NOT CHANGE the names:
///
///   backups/TIME             a backup_manifest; TIME is 20261229T060000.123456Z
///   dropped/TIME-TIME        a manifest that was dropped at the first time
///   shards/SHARD/NAME        a backup_piece or a shard_index, named by its hash
///   shards/SHARD/NAME.PART   a part of a user's file, named by the file's hash
///
/// Backups share all objects but their manifests. Any thread may use it; all calls block.
class backup_target {
public:
  explicit backup_target(std::unique_ptr<checked_objects> objects) : objects_(std::move(objects)) {
    // nop
  }

  static status open(const object_place& at, std::stop_token stop,
                     std::unique_ptr<backup_target>& out);

  /// Sets `out` to the names of all manifests, oldest first.
  status list(std::vector<std::string>& out);

  status read(const std::string& name, backup_manifest& out);
  status write(const backup_manifest& x);

  /// Reads the newest manifest of a moment before `before`; 0 stands for any time. Returns
  /// `unknown_file` if there is none.
  status read_newest(time_us before, backup_manifest& out);

  /// Reads an index or a piece, and checks it against its name.
  status read(shard_id shard, const std::string& name, shard_index& out);
  status read(shard_id shard, const std::string& name, backup_piece& out);

  /// Drops all but the newest `keep` manifests. Their objects stay for limits::backup_dropped_for,
  /// so that a restore can end. Asks `may_go_on` before each removal.
  status prune(uint32_t keep, time_us now, const std::function<bool()>& may_go_on);

  checked_objects& objects() const noexcept {
    return *objects_;
  }

  static std::string folder_of(shard_id shard);
  std::string name_of(const file_ref& file, uint64_t part) const;

private:
  status list_manifests(const std::string& folder, std::vector<std::string>& out);
  status read_named(shard_id shard, const std::string& name, frame& out);
  status drop_old(uint32_t keep, time_us now, std::vector<backup_manifest>& remaining);
  status add_names(shard_id shard, const std::string& index, std::set<std::string>& out);

  std::unique_ptr<checked_objects> objects_;
};

made_backup summary_of(const backup_manifest& x, const std::string& target);

} // namespace parley
