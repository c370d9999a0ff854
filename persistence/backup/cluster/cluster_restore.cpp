#include "persistence/backup/cluster/cluster_restore.hpp"

#include "persistence/backup/cluster/change_replay.hpp"
#include "persistence/backup/node/needed_files.hpp"
#include "persistence/backup/restored_state.hpp"
#include "persistence/disk_cipher.hpp"
#include "persistence/files/file_completion.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/objects/fence.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/secrets.hpp"
#include "persistence/store_check.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"
#include "schema/text/utc.hpp"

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

using part_namer = std::function<std::string(uint64_t part)>;

/// Returns a reader that fails at the last part unless all parts together have the file's hash.
part_reader checked_parts(checked_objects& in, part_namer name_of, const file_ref& file,
                          const restore_progress& progress) {
  return [&in, &progress, name_of = std::move(name_of), file,
          hash = std::make_shared<fast_sha256>()](uint64_t part, std::string& out) {
    auto name = name_of(part);
    if (auto read = in.get(name, out); !read.ok())
      return read;
    hash->feed(out);
    if (part + 1 == parts_of(file) && hash->finish() != file.hash_bytes())
      return in.damaged(name);
    return progress(out.size());
  };
}

part_reader parts_in_changes(const stored_backup& from, const file_ref& file,
                             const file_in_changes& at, const restore_progress& progress) {
  return checked_parts(
    from.target.objects(), [&at](uint64_t part) { return at.name + std::to_string(part); }, file,
    progress);
}

/// Loads the rows of the backup, applies the changes, and then loads the files that the rows name.
struct shard_loader {
  const stored_backup& from;
  shard_set shards;
  store& rows;
  const file_sink& take_file;
  const restore_progress& progress;
  std::array<stored_index, shard_count> indexes{};
  files_in_changes shipped{};
  frame settings{}; ///< The last change of shard 0's settings, even if that shard is not loaded.

  status run() {
    status done;
    for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
      if (shards[i])
        done = advise(load_rows({i}));
    if (done.ok())
      done = replay_changes(from, [this](auto& batch) { return apply(batch); }, shipped, progress);
    for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
      if (shards[i])
        done = load_files({i});
    return done;
  }

  status advise(status x) const {
    if (is_damage_in_backup(x))
      x.text += "; an earlier backup may be whole, so restore a moment before "
                + in_utc(from.changes.empty() ? from.manifest.time : from.backup_time);
    return x;
  }

  status load_rows(shard_id shard) {
    auto& index = indexes[shard.value];
    auto done = from.target.read(shard, from.manifest.shards[shard.value].index, index);
    for (auto& name : index.pieces)
      if (done.ok())
        done = load_piece(from, shard, name, rows, progress);
    return done;
  }

  status apply(std::vector<effect>& batch) {
    auto of_settings = keys::settings({0});
    for (auto& change : batch)
      for (auto all = std::exchange(change, {}); auto& x : all.rows) {
        if (x.key == of_settings)
          settings = x.value;
        if (auto shard = static_cast<uint8_t>(x.key.bytes()[0]);
            shard < shard_count && shards[shard])
          change.put(x.key, std::move(x.value));
      }
    return rows.write(batch);
  }

  status load_files(shard_id shard) {
    std::sort(indexes[shard.value].files.begin(), indexes[shard.value].files.end());
    status done;
    std::vector<file_ref> page;
    for (needed_files needed{shard}; done.ok() && !needed.ended();) {
      done = needed.read_page(rows, page);
      for (auto& file : page)
        if (done.ok())
          done = load_file(shard, file);
    }
    return done;
  }

  /// A file in neither place was lost, or was erased before it was shipped.
  status load_file(shard_id shard, const file_ref& file) const {
    auto& index = indexes[shard.value];
    auto name_of = [this, shard, &file, &index](uint64_t part) {
      return backup_target::folder_of(shard) + from.target.name_of(file, part, index);
    };
    if (std::binary_search(index.files.begin(), index.files.end(), file))
      return advise(
        take_file(shard, file, checked_parts(from.target.objects(), name_of, file, progress)));
    auto at = shipped.find(file);
    if (at == shipped.end())
      return {};
    return from.with_way_around(
      at->second.shipment,
      take_file(shard, file, parts_in_changes(from, file, at->second, progress)));
  }
};

// -- restoring --------------------------------------------------------------------------------

/// Leaves `out` null if the shard has no settings.
status read_settings(const stored_backup& from, shard_id shard, settings_ptr& out) {
  stored_index index;
  auto done = from.target.read(shard, from.manifest.shards[shard.value].index, index);
  auto wanted = keys::settings(shard);
  for (auto& name : index.pieces) {
    backup_piece piece;
    if (done.ok())
      done = from.target.read(shard, name, piece);
    for (auto& entry : piece.entries)
      for (auto found = decode_effects(entry).value_or(effect{}); auto& x : found.rows) {
        if (x.key == wanted && !(out = decode_settings(x.value.bytes())))
          return {ec::file_damaged, "the settings in the backup are damaged"};
        if (x.key >= wanted)
          return done;
      }
  }
  return done;
}

/// Every founder must write the same bytes, also one that does not load shard 0.
status new_settings(const stored_backup& from, const frame& shipped, restore_as choice,
                    frame& out) {
  auto known = shipped.empty() ? nullptr : decode_settings(shipped.bytes());
  if (auto read = known ? status{} : read_settings(from, {0}, known); !read.ok())
    return read;
  auto& made = from.manifest;
  out = encode(settings_after_restore(known ? *known : cluster_settings{},
                                      {choice, made.time, std::max(made.time, made.until)}));
  return {};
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
  status damage;
  auto take_file = [&](shard_id, const file_ref& file, const part_reader& read) {
    files.insert(file);
    auto whole = read_all_parts(file, read);
    if (!is_damage_in_backup(whole))
      return whole;
    // The verifying program may lack the right to write there.
    (void)x.target.objects().store().put(x.target.damage_note(shard, &file), whole.text);
    damage = whole;
    return status{};
  };
  // Opening a store costs more than a small shard. Its rows fit however well they were compressed.
  auto is_small = x.manifest.shards[shard.value].bytes <= limits::verify_memory_bytes / 256;
  if (is_small)
    rows = std::make_unique<memory_store>();
  auto done = is_small ? status{} : open_rocks_store(scratch, options, rows);
  if (done.ok())
    done =
      load_shards({x.target, x.manifest}, shard_set{}.set(shard.value), *rows, take_file, progress);
  if (!done.ok() || !damage.ok())
    return done.ok() ? damage : done;
  return check_rows(*rows, shard, files, x.manifest.shards[shard.value].missing_files);
}

status verify_changes(const stored_backup& x, const restore_progress& progress) {
  files_in_changes files;
  auto done = replay_changes(x, [](auto&) { return status{}; }, files, progress);
  for (auto& [file, at] : files)
    if (done.ok())
      done = x.with_way_around(at.shipment,
                               read_all_parts(file, parts_in_changes(x, file, at, progress)));
  if (is_damage_in_backup(done))
    done.text += "; make a new backup";
  return done;
}

} // namespace

status load_shards(const stored_backup& from, shard_set shards, store& rows,
                   const file_sink& take_file, const restore_progress& progress) {
  return shard_loader{from, shards, rows, take_file, progress}.run();
}

effect beginning_of_restore() {
  effect result;
  for (uint8_t i = 0; i < shard_count; ++i)
    result.cleared.push_back(keys::everything(shard_id{i}));
  result.put(keys::restoring(), record::encode(record::counter{1}));
  result.erase(keys::restored());
  return result;
}

effect rows_of_node(const backup_manifest& manifest, const incarnation& next, shard_set shards,
                    const frame& settings) {
  effect result;
  result.put(keys::incarnation(), encode(next));
  for (uint8_t i = 0; i < shard_count; ++i)
    if (shards[i])
      result.put(keys::settings({i}), settings);
  for (auto& at : {keys::format(), keys::agreed_format()})
    result.put(at, record::encode(record::counter{manifest.format}));
  result.put(keys::deployment(), frame{manifest.deployment});
  result.put(keys::restored(),
             record::encode(record::counter{static_cast<uint64_t>(manifest.time)}));
  return result;
}

status restore_shards(const stored_backup& from, restore_as choice, shard_set shards, store& rows,
                      const std::filesystem::path& data_dir, const file_sink& take_file,
                      const restore_progress& progress) {
  auto next = from.standing_of(choice);
  frame settings;
  auto done = check_restore_choice(from.manifest.incarnation, choice);
  if (done.ok() && choice == restore_as::takeover)
    done = put_fence(from.target.objects(), next, next.self.parent);
  if (done.ok())
    done = write_one(rows, beginning_of_restore());
  shard_loader loader{from, shards, rows, take_file, progress};
  if (done.ok())
    done = loader.run();
  if (done.ok())
    done = loader.advise(new_settings(from, loader.settings, choice, settings));
  auto ending = rows_of_node(from.manifest, next.self, shards, settings);
  std::error_code ignored;
  std::filesystem::remove(data_dir / "service.token",
                          ignored); // An attempt before may have left it.
  if (done.ok() && next.self.copy)
    done = end_service_tokens(rows, ending);
  else if (done.ok() && !from.manifest.service_token.empty())
    done = write_secret(data_dir / "service.token", from.manifest.service_token);
  return done.ok() ? write_one(rows, ending) : done;
}

effect end_of_restore() {
  effect result;
  result.erase(keys::restoring());
  return result;
}

status verify_backup(const stored_backup& x, const std::filesystem::path& scratch,
                     const restore_progress& progress) {
  status done;
  status damage;
  std::error_code ignored;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    std::filesystem::remove_all(scratch, ignored);
    done = verify_shard(x, {i}, scratch, progress);
    if (is_damage_in_backup(done)) {
      damage = damage.ok() ? done : damage;
      done = {};
    }
  }
  std::filesystem::remove_all(scratch, ignored);
  if (done.ok() && !damage.ok())
    done = {damage.code, damage.text + "; the next backup replaces damaged objects"};
  if (done.ok())
    done = verify_changes(x, progress);
  if (done.code == ec::stopping)
    return done;
  if (!done.ok())
    done.text = "the backup of " + in_utc(x.manifest.time) + " cannot be restored: " + done.text;
  return done;
}

} // namespace parley
