#pragma once

#include "persistence/objects/checked_objects.hpp"
#include "persistence/store.hpp"
#include "schema/file_ref.hpp"
#include "schema/incarnation.hpp"

#include <map>
#include <string>
#include <vector>

namespace parley {

/// One copy of a file, as a listing of the bucket shows it (file_bucket.hpp).
struct listed_copy {
  std::string file; ///< SHARD/FILE.
  time_us put = 0;
  uint64_t writer = incarnation::original;
  uint64_t parts = 0; ///< The number that a whole copy has.
  std::vector<std::string> objects;

  bool is_whole() const noexcept {
    return objects.size() == parts;
  }
};

/// The copies by their names, which sort by file and then by age.
using listed_copies = std::map<std::string, listed_copy>;

/// Adds the copies whose names begin with `prefix`.
status list_copies(object_store& in, const std::string& prefix, listed_copies& out);

bool has_whole_copy(const listed_copies& all, const std::string& file);
status remove_copy(object_store& from, const listed_copy& x);
std::string object_of(const std::string& copy, uint64_t part, uint64_t parts);

/// Returns a file's listed_copy::file under each key.
std::vector<std::string> prefixes_of(const checked_objects& in, shard_id shard,
                                     std::string_view hash);

/// The files that a shard's rows name, each under all of its prefixes.
using named_files = std::map<std::string, file_ref>;

status read_named_files(const checked_objects& in, shard_id shard, const row_view& rows,
                        named_files& out);

/// Reads one part to see whether a key of `in` opens the copy. Fails only if the store does.
status try_keys(checked_objects& in, const listed_copy& x, bool& opens);

} // namespace parley
