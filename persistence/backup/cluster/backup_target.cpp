#include "persistence/backup/cluster/backup_target.hpp"

#include "persistence/objects/file_parts.hpp"
#include "schema/limits/backups.hpp"
#include "schema/record.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>

namespace parley {

namespace {

const std::string manifest_folder = "backups/";
const std::string dropped_folder = "dropped/";

/// These names sort as their times do.
std::string name_of_time(time_us x) {
  constexpr time_us second = 1'000'000;
  return in_utc(x, "%Y%m%dT%H%M%S.") + std::to_string(second + x % second).substr(1) + "Z";
}

} // namespace

made_backup summary_of(const backup_manifest& x, const std::string& target) {
  return {target,
          x.time,
          x.total(&shard_backup::bytes),
          x.total(&shard_backup::uploaded),
          x.total(&shard_backup::files),
          x.total(&shard_backup::missing_files)};
}

status backup_target::open(const object_place& at, std::stop_token stop,
                           std::unique_ptr<backup_target>& out) {
  std::unique_ptr<checked_objects> objects;
  auto opened = checked_objects::open(at, std::move(stop), objects);
  if (opened.ok())
    out = std::make_unique<backup_target>(std::move(objects));
  return opened;
}

std::string backup_target::folder_of(shard_id shard) {
  return "shards/" + shard_folder(shard.value);
}

std::string backup_target::name_of(const file_ref& file, uint64_t part) const {
  return objects_->name_for(file.hash_bytes()) + "." + std::to_string(part);
}

// -- manifests --------------------------------------------------------------------------------

status backup_target::list_manifests(const std::string& folder, std::vector<std::string>& out) {
  auto listed = objects_->store().list(folder, out);
  std::erase_if(out, [](const std::string& name) { return !name.ends_with('Z'); });
  return listed;
}

status backup_target::list(std::vector<std::string>& out) {
  return list_manifests(manifest_folder, out);
}

status backup_target::read(const std::string& name, backup_manifest& out) {
  std::string bytes;
  if (auto found = objects_->get(name, bytes); !found.ok())
    return {found.code, found.text + (found.code == ec::forbidden ? " (--backup-key)" : "")};
  auto manifest = decode_manifest(frame{bytes}.bytes());
  if (!manifest || manifest->shards.size() != shard_count)
    return objects_->damaged(name);
  if (manifest->format > record::format_version)
    return {ec::version, objects_->target() + "/" + name + " has disk format "
                           + std::to_string(manifest->format) + "; this program knows "
                           + std::to_string(record::format_version)};
  out = *std::move(manifest);
  return {};
}

status backup_target::write(const backup_manifest& x) {
  return objects_->put(manifest_folder + name_of_time(x.time), encode(x).bytes());
}

status backup_target::read_newest(time_us before, backup_manifest& out) {
  std::vector<std::string> names;
  if (auto listed = list(names); !listed.ok())
    return listed;
  if (before != 0)
    names.erase(std::ranges::lower_bound(names, manifest_folder + name_of_time(before)),
                names.end());
  if (names.empty())
    return {ec::unknown_file, objects_->target() + " has no cluster backup"
                                + (before != 0 ? " from before " + in_utc(before) : "")};
  return read(names.back(), out);
}

// -- indexes and pieces -----------------------------------------------------------------------

status backup_target::read_named(shard_id shard, const std::string& name, frame& out) {
  std::string bytes;
  if (auto found = objects_->get(folder_of(shard) + name, bytes); !found.ok())
    return found;
  out = frame{bytes};
  return objects_->name_for(sha256_of(bytes)) == name ? status{}
                                                      : objects_->damaged(folder_of(shard) + name);
}

status backup_target::read(shard_id shard, const std::string& name, shard_index& out) {
  frame bytes;
  if (auto found = read_named(shard, name, bytes); !found.ok())
    return found;
  auto index = decode_shard_index(bytes.bytes());
  if (!index)
    return objects_->damaged(folder_of(shard) + name);
  out = *std::move(index);
  return {};
}

status backup_target::read(shard_id shard, const std::string& name, backup_piece& out) {
  frame bytes;
  if (auto found = read_named(shard, name, bytes); !found.ok())
    return found;
  auto piece = decode_piece(bytes.bytes());
  if (!piece)
    return objects_->damaged(folder_of(shard) + name);
  out = *std::move(piece);
  return {};
}

// -- pruning ----------------------------------------------------------------------------------

status backup_target::drop_old(uint32_t keep, time_us now,
                               std::vector<backup_manifest>& remaining) {
  std::vector<std::string> dropped;
  std::vector<std::string> names;
  auto done = list_manifests(dropped_folder, dropped);
  if (done.ok())
    done = list(names);
  constexpr std::chrono::microseconds stays = limits::backup_dropped_for;
  auto oldest = dropped_folder + name_of_time(now - stays.count());
  for (auto& name : dropped)
    if (done.ok())
      done = name < oldest ? objects_->store().remove(name) : read(name, remaining.emplace_back());
  for (size_t i = 0; done.ok() && i < names.size(); ++i) {
    auto& manifest = remaining.emplace_back();
    done = read(names[i], manifest);
    if (!done.ok() || i + keep >= names.size())
      continue;
    done = objects_->put(dropped_folder + name_of_time(now) + "-" + name_of_time(manifest.time),
                         encode(manifest).bytes());
    if (done.ok())
      done = objects_->store().remove(names[i]);
  }
  return done;
}

status backup_target::add_names(shard_id shard, const std::string& index,
                                std::set<std::string>& out) {
  shard_index found;
  if (!out.insert(index).second)
    return {};
  if (auto whole = read(shard, index, found); !whole.ok())
    return whole;
  out.insert(found.pieces.begin(), found.pieces.end());
  for (auto& file : found.files)
    for (uint64_t part = 0; part < parts_of(file); ++part)
      out.insert(name_of(file, part));
  return {};
}

status backup_target::prune(uint32_t keep, time_us now, const std::function<bool()>& may_go_on) {
  std::vector<backup_manifest> remaining;
  auto done = drop_old(keep, now, remaining);
  for (uint8_t i = 0; done.ok() && !remaining.empty() && i < shard_count; ++i) {
    auto folder = folder_of({i});
    std::vector<std::string> stored;
    std::set<std::string> named;
    done = objects_->store().list(folder, stored);
    for (auto& x : remaining)
      if (done.ok())
        done = add_names({i}, x.shards[i].index, named);
    for (auto& name : stored)
      if (done.ok() && !named.contains(name.substr(folder.size())))
        done = may_go_on() ? objects_->store().remove(name)
                           : status{ec::retry, "this node has lost touch with its cluster"};
  }
  return done;
}

} // namespace parley
