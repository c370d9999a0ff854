#pragma once

#include "persistence/objects/checked_objects.hpp"
#include "schema/backup.hpp"
#include "schema/operations.hpp"
#include "schema/rows/effect.hpp"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace parley {

/// A manifest in a target, or the reason why it cannot be read.
struct listed_backup {
  std::string name;
  status state{};
  backup_manifest manifest{};

  /// Returns the time of the manifest, or that in its name if it cannot be read.
  time_us time() const;
};

struct stored_index : shard_index {
  size_t key = 0; ///< This one of the target's keys names the index, and so its files.
};

/// The place where the backups of one cluster are kept. DO NOT CHANGE the names:
///
///   backups/TIME             a backup_manifest; TIME is 20261229T060000.123456Z
///   dropped/TIME-TIME        a manifest that was dropped at the first time
///   shards/SHARD/NAME        a backup_piece or a shard_index, named by its hash
///   shards/SHARD/NAME.PART   a part of a user's file, named by the file's hash
///   damaged/SHARD-NAME       asks the next backup to upload that file again
///   damaged/chain-...        see shipments.hpp
///   shipments/, changes/     see shipments.hpp
///   timelines/               see timelines.hpp
///   takeovers/               see founders_meeting.hpp
///   fenced/...               see fence.hpp
///
/// The names of manifests sort in the order of their making: after one that a wrong clock has put
/// into the future, TIME is a microsecond later than that one's.
///
/// Backups with the same key share all objects but their manifests. Any thread may use it; all
/// calls block.
class backup_target {
public:
  explicit backup_target(std::unique_ptr<checked_objects> objects) : objects_(std::move(objects)) {
    // nop
  }

  /// The target keeps the keys of this moment.
  static status open(const object_place& at, std::stop_token stop,
                     std::unique_ptr<backup_target>& out);

  /// The folders of manifests.
  static constexpr std::string_view current = "backups/";
  static constexpr std::string_view dropped = "dropped/";

  /// Shows the manifests of a folder, newest first, until `visit` returns false. Fails only if the
  /// store does.
  status visit_backups(std::string_view folder, const std::function<bool(listed_backup&)>& visit);

  /// Reads all manifests of a folder, oldest first.
  status read_all(std::string_view folder, std::vector<listed_backup>& out);

  status write(const backup_manifest& x);

  /// Reads the last sound manifest. Adds the errors of later ones that cannot be read to `skipped`.
  /// Without a sound one it returns such an error, or `unknown_file`.
  status read_newest(backup_manifest& out, std::vector<std::string>& skipped);

  /// Reads the manifest with this author and time, even if it is dropped.
  status find(uint64_t author, time_us time, backup_manifest& out);

  /// Returns why `by` must not add a backup, apart from timelines. Adds the errors of damaged
  /// manifests to `skipped`.
  status admit(const standing& by, std::vector<std::string>& skipped);

  /// Reads an index or a piece, and checks it against its name.
  status read(shard_id shard, const std::string& name, stored_index& out);
  status read(shard_id shard, const std::string& name, backup_piece& out);

  /// Decodes the rows of a piece of this shard.
  status unpack(shard_id shard, const std::string& name, const backup_piece& piece,
                std::vector<effect>& out) const;

  checked_objects& objects() const noexcept {
    return *objects_;
  }

  static std::string folder_of(shard_id shard);

  /// Returns the name under which a part is written.
  std::string name_of(const file_ref& file, uint64_t part) const;

  /// Returns the name that it has in a backup, whose key may be an older one.
  std::string name_of(const file_ref& file, uint64_t part, const stored_index& in) const;

  /// Returns the name of the note that a file is damaged. Without a file it is the prefix of all.
  std::string damage_note(shard_id shard, const file_ref* file = nullptr) const;

  /// Returns the part of a manifest's name that stands for a time.
  static std::string name_of_time(time_us x);

private:
  status list(std::string_view folder, std::vector<std::string>& out);
  status read(const std::string& name, backup_manifest& out);
  status read_named(shard_id shard, const std::string& name, frame& out, size_t& key);

  std::unique_ptr<checked_objects> objects_;
};

made_backup summary_of(const backup_manifest& x, const std::string& target);

/// Returns true if an object is damaged or missing, or has another key.
bool is_damage_in_backup(const status& x);

} // namespace parley
