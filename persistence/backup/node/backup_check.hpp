#pragma once

#include "persistence/files/file_store.hpp"
#include "persistence/store.hpp"

#include <cstdint>
#include <string>

// Tells whether the rows and files of a backup make a node that lacks nothing. Checksums cannot:
// they only show that the backup is as it was written.

namespace parley {

/// Refuses the rows of a node of a cluster unless they are those of all shards.
status check_all_shards(const row_view& rows);

/// The same for a node that is known to hold so many.
status check_shard_count(size_t held);

/// Counts files of users that rows name and that are not there.
class absent_files {
public:
  /// Adds those of one shard, by the rows that a restore gives: in a cluster, with what is still in
  /// the shard's log.
  status count_in(shard_id shard, const row_view& rows, const file_store& files);

  uint64_t count() const noexcept {
    return count_;
  }

  /// Returns "3 files of users, such as SHA256".
  std::string in_words() const;

private:
  uint64_t count_ = 0;
  file_ref example_;
};

} // namespace parley
