#include "actors/core/cluster/membership.hpp"
#include "actors/log.hpp"
#include "node/node.hpp"
#include "node/options/options_shared.hpp"
#include "persistence/backup/cluster/cluster_restore.hpp"
#include "persistence/backup/restored_state.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "schema/text/utc.hpp"

#include <utility>

// The node's use of object stores at its start: the bucket of users' files, and --restore.

namespace parley {

namespace {

shard_set shards_of_founder(const node_options& options) {
  shard_set result;
  if (options.nodes.size() < 2)
    return result.set();
  auto map = core::found(options.nodes, options.replicas);
  for (uint8_t i = 0; i < shard_count; ++i)
    result[i] = map.wants({i}, options.self);
  return result;
}

} // namespace

status node::open_object_stores(const node_options& options) {
  auto& how = options.objects;
  auto done = read_private_keys(how.backup_key, backup_key_);
  if (done.ok())
    done = read_private_keys(how.files_key, files_key_);
  dir_->shared_settings = std::make_shared<const std::vector<shared_setting>>(
    shared_settings_of(options, files_key_.first(), backup_key_.first()));
  if (!done.ok() || how.files.empty())
    return done;
  std::unique_ptr<checked_objects> objects;
  done = checked_objects::open({how.files, how.s3, files_key_}, stopping_.get_token(), objects);
  if (done.ok())
    bucket_ = std::make_shared<file_bucket>(std::move(objects), options.data_dir / "bucket");
  return done;
}

/// Only a node that has never started restores, and not one that joins a cluster which has its
/// data.
status node::restore(const node_options& options, effect& ending) {
  std::optional<std::string> starts;
  std::optional<std::string> restoring;
  auto done = read_row(*disk_, keys::starts(), starts);
  if (done.ok())
    done = read_row(*disk_, keys::restoring(), restoring);
  if (starts && !options.objects.restore.empty())
    log::info("event=restore-skipped data-dir={}", options.data_dir.string());
  if (!done.ok() || starts)
    return done;
  if (!options.objects.restore.empty() && !options.join) {
    ending = end_of_restore();
    return load_backup(options);
  }
  if (restoring)
    return {ec::forbidden, "data directory " + options.data_dir.string()
                             + " was not restored completely; give --restore again, or empty it"};
  return {};
}

status node::load_backup(const node_options& options) {
  auto& how = options.objects;
  std::unique_ptr<backup_target> target;
  if (auto opened = backup_target::open({how.restore, how.s3, backup_key_}, {}, target);
      !opened.ok())
    return opened;
  stored_backup from{*target, {}};
  std::vector<std::string> damaged;
  if (auto read = choose_restore({how.restore_before, how.restore_moment}, from, damaged);
      !read.ok())
    return read;
  for (auto& why : damaged)
    log::warn("event=backup-skipped text={}", why);
  if (auto fits = check_restore_choice(from.manifest.incarnation, how.restore_choice); !fits.ok())
    return fits;
  auto next = from.standing_of(how.restore_choice);
  if (next.self.copy && options.clustered()
      && secrets_.service_token == from.manifest.service_token)
    return {ec::forbidden,
            "a copy needs a cluster key of its own, and --cluster-key is the original's"};
  if (bucket_)
    if (auto fits = bucket_->owner().begin_restore(next, how.restore_choice, options.nodes.size());
        !fits.ok())
      return fits;
  has_fenced_ = how.restore_choice == restore_as::takeover;
  auto shards = shards_of_founder(options);
  log::info("event=restoring time={} shards={}", in_utc(from.manifest.time), shards.count());
  auto take_file = [this, time = from.manifest.time](shard_id shard, const file_ref& file,
                                                     const part_reader& read) {
    if (bucket_)
      return bucket_->put_if_absent(shard, file, incarnation::undrawn, time, read);
    return files_->has(file) ? status{} : write_to_disk(*files_, file, read);
  };
  return restore_shards(
    from, how.restore_choice, shards, *disk_, options.data_dir, take_file, [](uint64_t) {
      return is_told_to_stop() ? status{ec::stopping, "stopped while restoring"} : status{};
    });
}

} // namespace parley
