#include "persistence/backup/cluster/restore_checkpoint.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"

namespace parley {

namespace {

constexpr uint64_t loaded_shards_mask = 0xff;

uint64_t digest_of_restore(const stored_backup& from, shard_set shards) {
  std::string text{encode(from.manifest).bytes()};
  text += shards.to_string() + in_hex(record::format_version) + in_hex(from.live)
          + in_hex(from.path.author) + in_hex(static_cast<uint64_t>(from.path.backup_time));
  for (auto& x : from.path.legs)
    text += in_hex(x.incarnation) + in_hex(x.after) + in_hex(x.last) + in_hex(x.beat);
  return digest_of("restore", text) & ~loaded_shards_mask;
}

effect checkpoint_with(uint64_t value) {
  effect result;
  result.put(keys::restoring(), record::encode(record::counter{value}));
  return result;
}

} // namespace

effect checkpoint_of_restore(const stored_backup& from, shard_set shards, uint8_t loaded) {
  return checkpoint_with(digest_of_restore(from, shards) | loaded);
}

effect empty_checkpoint() {
  return checkpoint_with(0);
}

status read_checkpoint(const row_view& rows, const stored_backup& from, shard_set shards,
                       uint8_t& loaded) {
  loaded = 0;
  return rows.get(keys::restoring(), [&](std::string_view, std::string_view value) {
    auto x = record::decode<record::counter>(value);
    if (x && (x->value & ~loaded_shards_mask) == digest_of_restore(from, shards))
      loaded = static_cast<uint8_t>(x->value & loaded_shards_mask);
    return true;
  });
}

status discard_files_of_other_restore(const row_view& rows, const stored_backup& from,
                                      shard_set shards, const std::filesystem::path& data_dir) {
  std::optional<std::string> marker;
  uint8_t loaded = 0;
  auto read = read_row(rows, keys::restoring(), marker);
  if (read.ok())
    read = read_checkpoint(rows, from, shards, loaded);
  if (!read.ok() || !marker || loaded != 0)
    return read;
  std::error_code failure;
  for (std::filesystem::recursive_directory_iterator at{data_dir / "files", failure}, end;
       !failure && at != end;) {
    auto entry = *at;
    if (at.increment(failure); !failure && !entry.is_directory(failure) && !failure)
      std::filesystem::remove(entry, failure);
  }
  if (failure)
    return {ec::storage_failed, "cannot delete the files of an earlier restore in "
                                  + data_dir.string() + ": " + failure.message()};
  return {};
}

} // namespace parley
