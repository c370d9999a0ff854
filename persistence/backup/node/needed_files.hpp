#pragma once

#include "persistence/store.hpp"
#include "schema/file_ref.hpp"

#include <optional>
#include <vector>

namespace parley {

/// Lists the files that a node with the rows of a shard must have, a page at a time: those that a
/// user of the shard keeps, unless the file is banned and nothing names it any more.
class needed_files {
public:
  explicit needed_files(shard_id shard);

  /// Lists only this file, if it is needed.
  needed_files(shard_id shard, file_id file);

  /// Reads up to limits::file_census_rows rows, and sets `out` to their files. No file is listed
  /// twice.
  status read_page(const row_view& rows, std::vector<file_ref>& out);

  bool ended() const noexcept {
    return ended_;
  }

private:
  shard_id shard_;
  key_range rest_;
  std::optional<file_ref> last_; ///< The rows of one file are neighbours.
  bool ended_ = false;
};

} // namespace parley
