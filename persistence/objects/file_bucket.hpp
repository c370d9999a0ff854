#pragma once

#include "persistence/objects/checked_objects.hpp"
#include "persistence/objects/file_parts.hpp"
#include "persistence/store.hpp"

#include <memory>
#include <string>
#include <utility>

namespace parley {

/// Users' files in an object store. DO NOT CHANGE the names:
///
///   SHARD/FILE.TIME-RANDOM.PART.PARTS    a part of one copy of a file
///   OWNER                                names the deployment that may sweep
///
/// Each put makes a new copy, so no name is both put and deleted at one time, whichever nodes take
/// themselves for the shard's leader. Any thread may use it; all calls block.
class file_bucket {
public:
  explicit file_bucket(std::unique_ptr<checked_objects> objects) : objects_(std::move(objects)) {
    // nop
  }

  status put(shard_id shard, const file_ref& file, time_us now, const part_reader& read);

  /// Puts a copy unless there is a whole one.
  status put_if_absent(shard_id shard, const file_ref& file, time_us now, const part_reader& read);

  /// Sets `copy` to the name of the newest whole copy. Returns `unknown_file` if there is none.
  status find(shard_id shard, const file_ref& file, std::string& copy);

  status get(const std::string& copy, const file_ref& file, uint64_t part, std::string& out);

  /// Removes all copies.
  status erase(shard_id shard, std::string_view hash);

  /// Removes the copies that were put before `before`, except the newest whole one of each file
  /// that the rows name.
  status sweep(shard_id shard, const row_view& rows, time_us before);

  /// Notes the owner if there is none. Returns `conflict` if there is another one: a cluster that
  /// was restored for a trial must not sweep the files of its original.
  status claim(const std::string& owner);

  bool keeps_versions() {
    return objects_->store().keeps_versions();
  }

private:
  std::string prefix_of(shard_id shard, std::string_view hash) const;

  std::unique_ptr<checked_objects> objects_;
};

} // namespace parley
