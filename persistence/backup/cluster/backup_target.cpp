#include "persistence/backup/cluster/backup_target.hpp"

#include "persistence/objects/fence.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <cstdlib>
#include <ctime>

namespace parley {

namespace {

constexpr time_us second_us = 1'000'000;

/// Returns the time in a manifest's name; 0 if it has none.
time_us time_in_name(const std::string& name) {
  std::tm parts{};
  auto rest = ::strptime(name.c_str() + name.find('/') + 1, "%Y%m%dT%H%M%S.", &parts);
  return rest == nullptr ? 0 : ::timegm(&parts) * second_us + std::strtoll(rest, nullptr, 10);
}

/// An encrypted object that does not open may as well have another key.
bool may_be_damage(const status& x) {
  return x.code == ec::file_damaged || x.code == ec::forbidden;
}

} // namespace

time_us listed_backup::time() const {
  if (state.ok())
    return manifest.time;
  auto dash = name.find('-'); // A dropped manifest has its own time last.
  return time_in_name(dash == name.npos ? name : "/" + name.substr(dash + 1));
}

bool is_damage_in_backup(const status& x) {
  return may_be_damage(x) || x.code == ec::unknown_file;
}

made_backup summary_of(const backup_manifest& x, const std::string& target) {
  return {target,
          x.time,
          x.total(&shard_backup::bytes),
          x.total(&shard_backup::uploaded),
          x.total(&shard_backup::files),
          x.total(&shard_backup::missing_files),
          0,
          0,
          x.extra};
}

status backup_target::open(const object_place& at, std::stop_token stop,
                           std::unique_ptr<backup_target>& out) {
  std::unique_ptr<checked_objects> objects;
  auto opened = checked_objects::open({at.target, at.s3, shared_keys{at.key.get()}, at.retries},
                                      std::move(stop), objects);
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

std::string backup_target::name_of(const file_ref& file, uint64_t part,
                                   const stored_index& in) const {
  return objects_->names_for(file.hash_bytes())[in.key] + "." + std::to_string(part);
}

std::string backup_target::damage_note(shard_id shard, const file_ref* file) const {
  return "damaged/" + std::to_string(shard.value) + "-"
         + (file != nullptr ? objects_->name_for(file->hash_bytes()) : "");
}

// -- manifests --------------------------------------------------------------------------------

std::string backup_target::name_of_time(time_us x) {
  return in_utc(x, "%Y%m%dT%H%M%S.") + std::to_string(second_us + x % second_us).substr(1) + "Z";
}

status backup_target::list(std::string_view folder, std::vector<std::string>& out) {
  auto listed = objects_->store().list(std::string{folder}, out);
  std::erase_if(
    out, [](const std::string& name) { return !name.ends_with('Z') || time_in_name(name) == 0; });
  return listed;
}

status backup_target::visit_backups(std::string_view folder,
                                    const std::function<bool(listed_backup&)>& visit) {
  std::vector<std::string> names;
  if (auto listed = list(folder, names); !listed.ok())
    return listed;
  for (auto at = names.rbegin(); at != names.rend(); ++at) {
    listed_backup x{*at};
    x.state = read(*at, x.manifest);
    if (x.state.code == ec::unknown_file)
      continue; // It was dropped meanwhile.
    if (!x.state.ok() && !may_be_damage(x.state) && x.state.code != ec::version)
      return x.state;
    if (!visit(x))
      break;
  }
  return {};
}

status backup_target::read_all(std::string_view folder, std::vector<listed_backup>& out) {
  out.clear();
  auto done = visit_backups(folder, [&out](listed_backup& x) {
    out.push_back(std::move(x));
    return true;
  });
  std::ranges::reverse(out);
  return done;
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
  std::vector<std::string> names;
  if (auto listed = list(current, names); !listed.ok())
    return listed;
  auto time = names.empty() ? x.time : std::max(x.time, time_in_name(names.back()) + 1);
  return objects_->put(std::string{current} + name_of_time(time), encode(x).bytes());
}

status backup_target::read_newest(backup_manifest& out, std::vector<std::string>& skipped) {
  status found{ec::unknown_file, objects_->target() + " has no cluster backup"};
  auto done = visit_backups(current, [&](listed_backup& x) {
    if (!may_be_damage(x.state)) {
      found = x.state;
      out = std::move(x.manifest);
      return false;
    }
    skipped.push_back(x.state.text);
    if (found.code != ec::forbidden)
      found = x.state;
    return true;
  });
  return done.ok() ? found : done;
}

status backup_target::find(uint64_t author, time_us time, backup_manifest& out) {
  status found{ec::unknown_file,
               objects_->target() + " no longer has the backup of " + in_utc(time)};
  auto visit = [&](listed_backup& x) {
    if (x.time() != time || (x.state.ok() && x.manifest.incarnation.id != author))
      return true;
    found = x.state;
    out = std::move(x.manifest);
    return !found.ok();
  };
  auto done = visit_backups(current, visit);
  if (done.ok() && !found.ok())
    done = visit_backups(dropped, visit);
  return done.ok() ? found : done;
}

// -- incarnations -----------------------------------------------------------------------------

/// Pruning counts backups, so two clusters must not share a target.
status backup_target::admit(const standing& by, std::vector<std::string>& skipped) {
  if (auto unfenced = check_fence(*objects_, by); !unfenced.ok())
    return unfenced;
  if (std::string unused; by.self.copy && objects_->store().get("OWNER", unused).ok())
    return {ec::forbidden,
            objects_->target() + " has users' files: give this copy a target of its own"};
  backup_manifest last;
  if (auto read = read_newest(last, skipped); !read.ok())
    return read.code == ec::unknown_file || read.code == ec::file_damaged ? status{} : read;
  if (last.deployment != by.deployment)
    return {ec::forbidden,
            objects_->target() + " has backups of another cluster: give each its own target"};
  auto why = by.why_not_after(last.author());
  return why.empty() ? status{} : status{ec::forbidden, objects_->target() + why};
}

// -- indexes and pieces -----------------------------------------------------------------------

status backup_target::read_named(shard_id shard, const std::string& name, frame& out, size_t& key) {
  std::string bytes;
  if (auto found = objects_->get(folder_of(shard) + name, bytes); !found.ok())
    return found;
  out = frame{bytes};
  auto names = objects_->names_for(sha256_of(bytes));
  key = static_cast<size_t>(std::ranges::find(names, name) - names.begin());
  return key < names.size() ? status{} : objects_->damaged(folder_of(shard) + name);
}

status backup_target::read(shard_id shard, const std::string& name, stored_index& out) {
  frame bytes;
  size_t key = 0;
  if (auto found = read_named(shard, name, bytes, key); !found.ok())
    return found;
  auto index = decode_shard_index(bytes.bytes());
  if (!index)
    return objects_->damaged(folder_of(shard) + name);
  out = {*std::move(index), key};
  return {};
}

status backup_target::read(shard_id shard, const std::string& name, backup_piece& out) {
  frame bytes;
  size_t key = 0;
  if (auto found = read_named(shard, name, bytes, key); !found.ok())
    return found;
  auto piece = decode_piece(bytes.bytes());
  if (!piece)
    return objects_->damaged(folder_of(shard) + name);
  out = *std::move(piece);
  return {};
}

status backup_target::unpack(shard_id shard, const std::string& name, const backup_piece& piece,
                             std::vector<effect>& out) const {
  auto is_of_shard = [shard](const row& x) {
    return keys::group_of(x.key) == group_id{shard.value};
  };
  for (auto& entry : piece.entries) {
    auto change = decode_effects(entry);
    if (!change || !std::ranges::all_of(change->rows, is_of_shard))
      return objects_->damaged(folder_of(shard) + name);
    out.push_back(*std::move(change));
  }
  return {};
}

} // namespace parley
