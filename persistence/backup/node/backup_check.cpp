#include "persistence/backup/node/backup_check.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/stand_alone.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace parley {

namespace {

/// Copies the rows of a shard that needed_files reads, and applies the shard's log to them.
status copy_file_rows(shard_id shard, const row_view& rows, memory_store& out) {
  const file_id highest{UINT64_MAX, UINT64_MAX};
  const std::array ranges{
    key_range{keys::keepers(shard, {}).from, keys::keepers(shard, highest).to},
    key_range{keys::banned_file(shard, {}),
              keys::with_prefix(keys::banned_file(shard, highest)).to}};
  std::vector<effect> changes(1);
  for (auto& range : ranges) {
    auto read = rows.scan(range, [&changes](std::string_view at, std::string_view value) {
      changes.front().put(key::from(at), frame{value});
      return true;
    });
    if (!read.ok())
      return read;
  }
  auto whole = false;
  if (auto read = read_unapplied(rows, shard, changes, whole); !read.ok())
    return read;
  auto is_other = [&ranges](const row& x) {
    return std::ranges::none_of(ranges, [&x](auto& y) { return y.from <= x.key && x.key < y.to; });
  };
  for (auto& change : changes)
    std::erase_if(change.rows, is_other);
  return out.write(changes);
}

} // namespace

status check_all_shards(const row_view& rows) {
  size_t held = 0;
  for (uint8_t i = 0; i < shard_count; ++i) {
    std::vector<effect> unused;
    auto whole = false;
    if (auto read = read_unapplied(rows, {i}, unused, whole); !read.ok())
      return read;
    held += whole;
  }
  return check_shard_count(held);
}

status check_shard_count(size_t held) {
  if (held == shard_count)
    return {};
  return {ec::forbidden,
          "a backup of " + std::to_string(held) + " of the " + std::to_string(shard_count)
            + " shards cannot be restored; back up a node that holds all, or the whole"
              " cluster with --cluster (docs/operate/backups.md)"};
}

status absent_files::count_in(shard_id shard, const row_view& rows, const file_store& files) {
  memory_store restored;
  if (auto copied = copy_file_rows(shard, rows, restored); !copied.ok())
    return copied;
  std::vector<file_ref> page;
  for (needed_files needed{shard}; !needed.ended();) {
    if (auto read = needed.read_page(restored, page); !read.ok())
      return read;
    for (auto& file : page)
      if (!files.has(file) && count_++ == 0)
        example_ = file;
  }
  return {};
}

std::string absent_files::in_words() const {
  return (count_ == 1 ? "the file " : std::to_string(count_) + " files of users, such as ")
         + to_hex(example_.hash_bytes());
}

} // namespace parley
