#include "node/backup/backup_context.hpp"

#include "actors/log.hpp"
#include "persistence/objects/pause.hpp"
#include "schema/identity.hpp"
#include "schema/limits/disk.hpp"

#include <algorithm>
#include <utility>

namespace parley {

namespace {

std::string name_of_backup_key(const std::string& key) {
  return key.empty() ? "" : derive_secret(key, "name of a backup key");
}

} // namespace

retry_options retries_of_job() {
  return retry_options::for_job(
    [](const std::string& why) { log::warn("event=s3-retrying text={}", why); });
}

const restore_note* backup_context::note_of(const standing& x) const {
  return restored && restored->moment == x.self.restored_from ? restored.get() : nullptr;
}

object_place backup_context::place_of(const std::string& target, const std::string& writing) const {
  auto keys = key.get();
  if (auto at = std::ranges::find(keys, writing, name_of_backup_key); at != keys.end())
    std::iter_swap(keys.begin(), at);
  return {target, s3, shared_keys{std::move(keys)}};
}

object_place backup_context::place_of_job(const std::string& target,
                                          const std::string& writing) const {
  auto result = place_of(target, writing);
  result.retries = retries_of_job();
  return result;
}

std::string backup_context::name_of_key() const {
  return name_of_backup_key(key.first());
}

status backup_context::check(const std::string& target) const {
  if (local.cipher && key.empty())
    return {ec::forbidden, "an encrypted node writes no plain backup: start all nodes with the same"
                           " --backup-key"};
  std::unique_ptr<object_store> unused;
  return open_object_store(target, s3, {}, unused);
}

status backup_context::admit(const admin::backup_step& x) const {
  if (x.key != name_of_backup_key(place_of({}, x.key).key.first()))
    return {ec::forbidden, "its --backup-key differs from that of the node that was asked"};
  return check(x.plan.target);
}

part_reader backup_context::open_file(shard_id shard, const file_ref& file, std::once_flag& fetched,
                                      const std::stop_token& stop) const {
  if (!files->has(file) && bucket)
    return parts_in_bucket(*bucket, shard, file);
  if (!files->has(file) && local.fetch_files)
    std::call_once(fetched, [this, &stop] {
      for (auto has_ended = local.fetch_files();
           !has_ended() && pause_for(limits::backup_looks_every, stop);)
        continue;
    });
  return parts_on_disk(*files, file);
}

} // namespace parley
