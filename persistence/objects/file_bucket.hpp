#pragma once

#include "persistence/objects/bucket_owner.hpp"
#include "persistence/objects/checked_objects.hpp"
#include "persistence/objects/fence.hpp"
#include "persistence/objects/file_parts.hpp"
#include "persistence/store.hpp"

#include <memory>
#include <shared_mutex>
#include <string>
#include <utility>
#include <vector>

namespace parley {

/// Users' files in an object store. DO NOT CHANGE the names:
///
///   SHARD/FILE.TIME-RANDOM.PART.PARTS               a part of one copy of a file
///   SHARD/FILE.TIME-RANDOM-INCARNATION.PART.PARTS   the same, put by a restored deployment
///   OWNER                                           see bucket_owner.hpp
///   fenced/...                                      see fence.hpp
///
/// Each put makes a new copy, so no name is both put and deleted at one time, whichever nodes take
/// themselves for the shard's leader. Any thread may use it; all calls block.
class file_bucket {
public:
  /// `note` is for bucket_owner.
  explicit file_bucket(std::unique_ptr<checked_objects> objects, std::filesystem::path note = {})
      : objects_(std::move(objects)), owner_(*objects_, std::move(note)) {
    // nop
  }

  /// The copy's name has the id of the incarnation `writer`.
  status put(shard_id shard, const file_ref& file, uint64_t writer, time_us now,
             const part_reader& read);

  /// Puts a copy unless there is a whole one.
  status put_if_absent(shard_id shard, const file_ref& file, uint64_t writer, time_us now,
                       const part_reader& read);

  /// Sets `copy` to the name of the newest whole copy. Returns `unknown_file` if there is none.
  status find(shard_id shard, const file_ref& file, std::string& copy);

  /// Follows a copy that rekey() has replaced.
  status get(const std::string& copy, const file_ref& file, uint64_t part, std::string& out);

  /// Says whether a copy that an incarnation put at a time may be removed.
  using may_remove = std::function<bool(uint64_t writer, time_us time)>;

  /// Removes the copies of a file. Sets `some_stay` if `removable` spares one.
  status erase(shard_id shard, std::string_view hash, const may_remove& removable, bool& some_stay);

  /// Removes the removable copies that were put before `before`, except the newest whole one of
  /// each file that the rows name. Sets `missing` to the named files of which the bucket has no
  /// copy. A copy that no key opens stays, for the rows may name it under its own key.
  status sweep(shard_id shard, const row_view& rows, time_us before, const may_remove& removable,
               std::vector<file_ref>& missing);

  /// Replaces each copy under an older key by one under the first. Returns `retry` if some are
  /// left, as they are once `may_go_on` says no. Only the owner of the bucket may call it.
  status rekey(shard_id shard, const row_view& rows, const standing& by, time_us now,
               const std::function<bool()>& may_go_on);

  status check_fence(const standing& x) const {
    return parley::check_fence(*objects_, x);
  }

  bucket_owner& owner() noexcept {
    return owner_;
  }

  std::string warning_of_versions() {
    return objects_->store().warning_of_versions();
  }

private:
  class rekeying;

  std::unique_ptr<checked_objects> objects_;
  bucket_owner owner_;
  std::shared_mutex moving_; ///< A file that is erased must not come back under another key.
};

/// Returns a reader of a file in the bucket, which must outlive it.
part_reader parts_in_bucket(file_bucket& from, shard_id shard, const file_ref& file);

} // namespace parley
