#include "persistence/backup/cluster/cluster_restore.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "persistence/disk_cipher.hpp"
#include "persistence/files/file_completion.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "persistence/store_check.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"
#include "schema/text/utc.hpp"
#include "schema/webhook.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace parley {

namespace {

status write_one(store& rows, const effect& change) {
  return rows.write({&change, 1});
}

status load_piece(const stored_backup& from, shard_id shard, const std::string& name, store& rows,
                  const restore_progress& progress) {
  backup_piece piece;
  if (auto read = from.target.read(shard, name, piece); !read.ok())
    return read;
  std::vector<effect> batch;
  uint64_t bytes = 0;
  for (auto& entry : piece.entries) {
    auto change = decode_effects(entry);
    auto is_of_shard = [shard](const row& x) {
      return keys::group_of(x.key) == group_id{shard.value};
    };
    if (!change || !std::ranges::all_of(change->rows, is_of_shard))
      return from.target.objects().damaged(backup_target::folder_of(shard) + name);
    batch.push_back(*std::move(change));
    bytes += entry.size_bytes();
  }
  auto written = rows.write(batch);
  return written.ok() ? progress(bytes) : written;
}

/// Returns a reader that fails at the last part unless all parts together have the file's hash.
part_reader checked_parts(const stored_backup& from, shard_id shard, const file_ref& file,
                          const restore_progress& progress) {
  return [&from, &progress, shard, file, hash = std::make_shared<fast_sha256>()](uint64_t part,
                                                                                 std::string& out) {
    auto name = backup_target::folder_of(shard) + from.target.name_of(file, part);
    if (auto read = from.target.objects().get(name, out); !read.ok())
      return read;
    hash->feed(out);
    if (part + 1 == parts_of(file) && hash->finish() != file.hash_bytes())
      return from.target.objects().damaged(name);
    return progress(out.size());
  };
}

status load_shard(const stored_backup& from, shard_id shard, store& rows,
                  const file_sink& take_file, const restore_progress& progress) {
  shard_index index;
  auto done = from.target.read(shard, from.manifest.shards[shard.value].index, index);
  for (auto& name : index.pieces)
    if (done.ok())
      done = load_piece(from, shard, name, rows, progress);
  for (auto& file : index.files)
    if (done.ok())
      done = take_file(shard, file, checked_parts(from, shard, file, progress));
  return done;
}

// -- restoring --------------------------------------------------------------------------------

/// Leaves `out` null if the shard has no settings.
status read_settings(const stored_backup& from, shard_id shard, webhooks_ptr& out) {
  shard_index index;
  auto done = from.target.read(shard, from.manifest.shards[shard.value].index, index);
  auto wanted = keys::webhooks(shard);
  for (auto& name : index.pieces) {
    backup_piece piece;
    if (done.ok())
      done = from.target.read(shard, name, piece);
    for (auto& entry : piece.entries)
      for (auto found = decode_effects(entry).value_or(effect{}); auto& x : found.rows) {
        if (x.key == wanted && !(out = decode_webhooks(x.value.bytes())))
          return {ec::file_damaged, "the settings in the backup are damaged"};
        if (x.key >= wanted)
          return done;
      }
  }
  return done;
}

/// Every founder must write the same bytes, also one that does not load shard 0.
status quiet_settings(const stored_backup& from, frame& out) {
  webhooks_ptr known;
  if (auto read = read_settings(from, {0}, known); !read.ok())
    return read;
  auto next = known ? *known : webhooks{};
  ++next.version;
  for (auto& hook : next.all)
    hook.off = hook.off || (!hook.pull && !hook.before_send);
  for (auto& app : next.push.apps)
    app.off = true;
  if (next.restored == 0)
    next.restored = from.manifest.time;
  next.operations = {.operators = std::move(next.operations.operators),
                     .restored_from = from.manifest.time};
  out = encode(next);
  return {};
}

effect beginning_of_restore() {
  effect result;
  for (uint8_t i = 0; i < shard_count; ++i)
    result.cleared.push_back(keys::everything(shard_id{i}));
  result.put(keys::restoring(), record::encode(record::counter{1}));
  result.erase(keys::restored());
  return result;
}

effect rows_of_node(const backup_manifest& manifest, shard_set shards, const frame& settings) {
  effect result;
  for (uint8_t i = 0; i < shard_count; ++i)
    if (shards[i])
      result.put(keys::webhooks({i}), settings);
  for (auto& at : {keys::format(), keys::agreed_format()})
    result.put(at, record::encode(record::counter{manifest.format}));
  result.put(keys::deployment(), frame{manifest.deployment});
  result.put(keys::restored(),
             record::encode(record::counter{static_cast<uint64_t>(manifest.time)}));
  return result;
}

// -- verifying --------------------------------------------------------------------------------

status read_all_parts(const file_ref& file, const part_reader& read) {
  status done;
  std::string unused;
  for (uint64_t part = 0; done.ok() && part < parts_of(file); ++part)
    done = read(part, unused);
  return done;
}

status check_rows(const row_view& rows, shard_id shard, const std::set<file_ref>& files,
                  uint64_t may_lack) {
  std::string wrong;
  store_check check{rows, false, {}, [&wrong](const std::string& what) { wrong = what; }};
  check.read(shard);
  check.compare(shard);
  uint64_t lacking = 0;
  std::vector<file_ref> page;
  for (needed_files needed{shard}; !needed.ended();) {
    if (auto read = needed.read_page(rows, page); !read.ok())
      return read;
    for (auto& file : page)
      if (!files.contains(file) && ++lacking > may_lack)
        wrong = "the file " + to_hex(file.hash_bytes()) + " is missing";
  }
  if (wrong.empty())
    return {};
  return {ec::file_damaged, "shard " + std::to_string(shard.value) + ": " + wrong};
}

status verify_shard(const stored_backup& x, shard_id shard, const std::filesystem::path& scratch,
                    const restore_progress& progress) {
  rocks_options options;
  options.cache_bytes = options.memtable_bytes = limits::verify_memory_bytes;
  options.cipher = std::make_shared<disk_cipher>(make_token()); // A crash leaves nothing readable.
  std::unique_ptr<store> rows;
  std::set<file_ref> files;
  auto take_file = [&files](shard_id, const file_ref& file, const part_reader& read) {
    files.insert(file);
    return read_all_parts(file, read);
  };
  auto done = open_rocks_store(scratch, options, rows);
  if (done.ok())
    done = load_shard(x, shard, *rows, take_file, progress);
  return done.ok() ? check_rows(*rows, shard, files, x.manifest.shards[shard.value].missing_files)
                   : done;
}

} // namespace

status restore_shards(const stored_backup& from, shard_set shards, store& rows,
                      const std::filesystem::path& data_dir, const file_sink& take_file,
                      const restore_progress& progress) {
  frame settings;
  auto done = quiet_settings(from, settings);
  if (done.ok())
    done = write_one(rows, beginning_of_restore());
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
    if (shards[i])
      done = load_shard(from, {i}, rows, take_file, progress);
  if (done.ok() && !from.manifest.service_token.empty())
    done = write_secret(data_dir / "service.token", from.manifest.service_token);
  return done.ok() ? write_one(rows, rows_of_node(from.manifest, shards, settings)) : done;
}

effect end_of_restore() {
  effect result;
  result.erase(keys::restoring());
  return result;
}

status verify_backup(const stored_backup& x, const std::filesystem::path& scratch,
                     const restore_progress& progress) {
  status done;
  std::error_code ignored;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    std::filesystem::remove_all(scratch, ignored);
    done = verify_shard(x, {i}, scratch, progress);
  }
  std::filesystem::remove_all(scratch, ignored);
  if (!done.ok())
    done.text = "the backup of " + in_utc(x.manifest.time) + " cannot be restored: " + done.text;
  return done;
}

} // namespace parley
