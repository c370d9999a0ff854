#include "persistence/backup/cluster/cluster_restore.hpp"

#include "persistence/backup/cluster/change_replay.hpp"
#include "persistence/backup/cluster/restore_checkpoint.hpp"
#include "persistence/backup/node/needed_files.hpp"
#include "persistence/disk_cipher.hpp"
#include "persistence/files/file_completion.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/store_check.hpp"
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

status load_piece(const stored_backup& from, shard_id shard, const std::string& name,
                  const restore_site& to) {
  backup_piece piece;
  std::vector<effect> batch;
  auto done = from.target->read(shard, name, piece);
  if (done.ok())
    done = from.target->unpack(shard, name, piece, batch);
  if (done.ok())
    done = to.rows.write(batch);
  uint64_t bytes = 0;
  for (auto& entry : piece.entries)
    bytes += entry.size_bytes();
  return done.ok() ? to.progress(bytes) : done;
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
    from.target->objects(), [&at](uint64_t part) { return at.name + std::to_string(part); }, file,
    progress);
}

/// Loads the rows of the backup, applies the changes, and then loads the files that the rows name.
struct shard_loader {
  const stored_backup& from;
  const restore_site& to;
  frame& settings;
  std::array<stored_index, shard_count> indexes{};
  files_in_changes shipped{};

  status load_backup() {
    status done;
    for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
      if (to.shards[i])
        done = advise(load_rows({i}));
    return done;
  }

  status resume_backup(uint8_t loaded) {
    auto beginning = beginning_of_restore(loaded);
    auto done = to.rows.write({&beginning, 1});
    for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
      if (!to.shards[i])
        continue;
      done = advise(i < loaded ? load_index({i}) : load_rows({i}));
      if (done.ok() && i >= loaded) {
        auto checkpoint = checkpoint_of_restore(from, to.shards, static_cast<uint8_t>(i + 1));
        done = to.rows.write({&checkpoint, 1});
      }
    }
    return done;
  }

  status load_changes(size_t first) {
    auto done = replay_changes(
      from, first, [this](auto& batch) { return apply(batch); }, shipped, to.progress);
    for (uint8_t i = 0; done.ok() && i < shard_count; ++i)
      if (to.shards[i])
        done = load_files({i});
    return done;
  }

  status advise(status x) const {
    if (is_damage_in_backup(x))
      x.text += "; an earlier backup may be whole, so restore a moment before "
                + in_utc(from.path.backup_time);
    return x;
  }

  status load_index(shard_id shard) {
    return from.target->read(shard, from.manifest.shards[shard.value].index, indexes[shard.value]);
  }

  status load_rows(shard_id shard) {
    auto& index = indexes[shard.value];
    auto done = load_index(shard);
    for (auto names : {&index.pieces, &index.deltas})
      for (auto& name : *names)
        if (done.ok())
          done = load_piece(from, shard, name, to);
    return done;
  }

  status apply(std::vector<effect>& batch) {
    auto of_settings = keys::settings({0});
    for (auto& change : batch)
      for (auto all = std::exchange(change, {}); auto& x : all.rows) {
        if (x.key == of_settings)
          settings = x.value;
        if (auto shard = static_cast<uint8_t>(x.key.bytes()[0]);
            shard < shard_count && to.shards[shard])
          change.put(x.key, std::move(x.value));
      }
    return to.rows.write(batch);
  }

  status load_files(shard_id shard) {
    std::sort(indexes[shard.value].files.begin(), indexes[shard.value].files.end());
    status done;
    std::vector<file_ref> page;
    for (needed_files needed{shard}; done.ok() && !needed.ended();) {
      done = needed.read_page(to.rows, page);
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
      return backup_target::folder_of(shard) + from.target->name_of(file, part, index);
    };
    if (std::binary_search(index.files.begin(), index.files.end(), file))
      return advise(to.take_file(
        shard, file, checked_parts(from.target->objects(), name_of, file, to.progress)));
    auto at = shipped.find(file);
    if (at == shipped.end())
      return {};
    return from.with_way_around(
      at->second.shipment,
      to.take_file(shard, file, parts_in_changes(from, file, at->second, to.progress)));
  }
};

/// Finds rows in the pieces of one shard, and reads each piece at most once.
class piece_reader {
public:
  piece_reader(backup_target& in, shard_id shard) : in_(in), shard_(shard) {
    // nop
  }

  /// Returns no rows after a failure.
  const std::vector<row>& rows_of(const std::string& name) {
    auto [at, is_new] = known_.try_emplace(name);
    backup_piece piece;
    std::vector<effect> batch;
    if (is_new && failure.ok())
      if (failure = in_.read(shard_, name, piece); failure.ok())
        failure = in_.unpack(shard_, name, piece, batch);
    for (auto& x : batch)
      at->second.insert(at->second.end(), x.rows.begin(), x.rows.end());
    return at->second;
  }

  bool begins_before(const std::string& name, const key& at) {
    auto& rows = rows_of(name);
    return !rows.empty() && rows.front().key < at;
  }

  status failure;

private:
  backup_target& in_;
  shard_id shard_;
  std::map<std::string, std::vector<row>> known_;
};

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
    (void)x.target->objects().store().put(x.target->damage_note(shard, &file), whole.text);
    damage = whole;
    return status{};
  };
  // Opening a store costs more than a small shard. Its rows fit however well they were compressed.
  auto is_small = x.manifest.shards[shard.value].bytes <= limits::verify_memory_bytes / 256;
  if (is_small)
    rows = std::make_unique<memory_store>();
  auto done = is_small ? status{} : open_rocks_store(scratch, options, rows);
  stored_backup base{x.target, x.manifest, {x.path.author, x.path.backup_time}};
  if (frame unused; done.ok())
    done = load_shards(base, {shard_set{}.set(shard.value), *rows, take_file, progress}, unused);
  if (!done.ok() || !damage.ok())
    return done.ok() ? damage : done;
  return check_rows(*rows, shard, files, x.manifest.shards[shard.value].missing_files);
}

status verify_changes(const stored_backup& x, const restore_progress& progress) {
  files_in_changes files;
  auto done = replay_changes(x, 0, [](auto&) { return status{}; }, files, progress);
  for (auto& [file, at] : files)
    if (done.ok())
      done = x.with_way_around(at.shipment,
                               read_all_parts(file, parts_in_changes(x, file, at, progress)));
  if (is_damage_in_backup(done))
    done.text += "; make a new backup";
  return done;
}

status verify_state(const stored_backup& x, const std::filesystem::path& scratch,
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
  if (!done.ok() && done.code != ec::stopping)
    done.text = "the backup of " + in_utc(x.manifest.time) + " cannot be restored: " + done.text;
  return done;
}

/// Returns true if the newest shipment needs another key. The failure is then the verifier's.
bool has_outdated_key(const stored_backup& x) {
  shipment unused;
  return !x.changes.empty()
         && shipments::read(*x.target, x.changes.back(), unused).code == ec::forbidden;
}

} // namespace

status load_shards(const stored_backup& from, const restore_site& to, frame& settings) {
  shard_loader loader{from, to, settings};
  auto done = loader.load_backup();
  return done.ok() ? loader.load_changes(0) : done;
}

status resume_shards(const stored_backup& from, uint8_t loaded, const restore_site& to,
                     frame& settings) {
  shard_loader loader{from, to, settings};
  auto done = loader.resume_backup(loaded);
  return done.ok() ? loader.load_changes(0) : done;
}

status load_changes(const stored_backup& from, size_t first, const restore_site& to,
                    frame& settings) {
  return shard_loader{from, to, settings}.load_changes(first);
}

status read_backup_rows(const stored_backup& from, shard_id shard, std::string_view kinds,
                        std::map<key, frame>& out) {
  stored_index index;
  if (auto read = from.target->read(shard, from.manifest.shards[shard.value].index, index);
      !read.ok())
    return read;
  piece_reader pieces{*from.target, shard};
  auto take = [&](const std::string& name) {
    for (auto& x : pieces.rows_of(name))
      if (kinds.find(x.key.bytes()[1]) != kinds.npos)
        out[x.key] = x.value;
  };
  for (auto kind : kinds) {
    auto range = keys::with_prefix(key{}.byte(shard.value).byte(static_cast<uint8_t>(kind)));
    auto at = std::ranges::partition_point(
      index.pieces, [&](auto& name) { return pieces.begins_before(name, range.from); });
    for (at -= at != index.pieces.begin() ? 1 : 0;
         at != index.pieces.end() && pieces.begins_before(*at, range.to); ++at)
      take(*at);
  }
  std::ranges::for_each(index.deltas, take);
  std::erase_if(out, [](auto& x) { return x.second.empty(); });
  return pieces.failure;
}

effect beginning_of_restore(uint8_t kept) {
  auto result = kept == 0 ? empty_checkpoint() : effect{};
  for (uint8_t i = kept; i < shard_count; ++i)
    result.cleared.push_back(keys::everything(shard_id{i}));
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

effect end_of_restore() {
  effect result;
  result.erase(keys::restoring());
  return result;
}

status verify_backup(backup_target& in, const restore_wish& wish,
                     const std::filesystem::path& scratch, stored_backup& out,
                     const std::function<restore_progress()>& chosen) {
  std::vector<std::string> skipped;
  auto done = choose_restore(in, wish, out, skipped);
  if (done.ok() && !skipped.empty())
    done = {ec::file_damaged, skipped.front() + ": make a new backup"};
  if (done.ok())
    done = verify_state(out, scratch, chosen());
  // The verifying program may lack the right to write there.
  if (is_damage_in_backup(done) && !wish.names_time() && out.path.backup_time != 0
      && !has_outdated_key(out))
    (void)shipments::note_damage(in, out.live, done.text);
  return done;
}

} // namespace parley
