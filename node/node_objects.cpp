#include "actors/core/cluster/membership.hpp"
#include "actors/log.hpp"
#include "node/backup/revived_access.hpp"
#include "node/first_start.hpp"
#include "node/listening_socket.hpp"
#include "node/node.hpp"
#include "node/options/options_shared.hpp"
#include "node/stop_on_signal.hpp"
#include "persistence/backup/cluster/restore_checkpoint.hpp"
#include "persistence/backup/cluster/restore_job.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "schema/text/utc.hpp"

#include <utility>

#include <unistd.h>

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

founders founders_of(const node_options& options, const cluster_secrets& secrets) {
  founders result{std::to_string(secrets.cluster), options.self,
                  std::max<size_t>(options.nodes.size(), 1)};
  std::vector<uint64_t> numbers;
  numbers.reserve(options.nodes.size());
  for (auto& x : options.nodes)
    numbers.push_back(x.id.value);
  std::ranges::sort(numbers);
  for (auto x : numbers)
    result.cluster += " " + std::to_string(x);
  return result;
}

status unless_told_to_stop(uint64_t) {
  return is_told_to_stop() ? status{ec::stopping, "stopped while restoring"} : status{};
}

/// Leaves `out` at 0 if the row is missing.
status read_restored_time(const store& disk, time_us& out) {
  std::optional<std::string> row;
  auto read = read_row(disk, keys::restored(), row);
  if (auto time = row ? record::decode<record::counter>(*row) : std::nullopt)
    out = static_cast<time_us>(time->value);
  return read;
}

} // namespace

status node::open_object_stores(node_options& options) {
  auto& how = options.objects;
  share_s3_credentials(how.s3, stopping_.get_token());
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
                             + " was not restored completely; repeat the restore, or empty it"};
  return {};
}

/// The options may stay after the restore that they made. A time that does not fit the data asks
/// for another restore, and the node must not come up with the data that the operator wants to
/// leave.
status node::check_ignored_restore(const node_options& options, const incarnation& own) const {
  auto& how = options.objects;
  auto named = std::max(how.restore_moment, how.restore_before);
  auto has_no_map = options.clustered() && cluster_start_.map.epoch == 0;
  if (how.restore.empty() || named == 0 || has_no_map)
    return {};
  time_us restored =
    0; // Nodes that have joined, or that an earlier release restored, have no note.
  if (auto read = read_restored_time(*disk_, restored); !read.ok())
    return read;
  restored =
    std::max(restored, (options.clustered() ? cluster_start_.map.incarnation : own).restored_from);
  if (restore_note_ ? restore_note_->named_time == named
                    : restored != 0 && restored < named + in_us(std::chrono::seconds{1}))
    return {};
  return {ec::forbidden,
          "data directory " + options.data_dir.string() + " is in use, and was not restored to "
            + in_utc(named)
            + ": give an empty directory to restore, or remove the --restore options"};
}

status node::load_backup(const node_options& options) {
  auto& how = options.objects;
  stop_on_signal stop;
  // With a stop token, a directory would get a timeout. A restore waits for a slow disk.
  auto stop_of_target = is_s3(how.restore) ? stop.token() : std::stop_token{};
  std::unique_ptr<backup_target> target;
  std::unique_ptr<checked_objects> files;
  auto opened = backup_target::open({how.restore, how.s3, backup_key_, retries_of_job()},
                                    stop_of_target, target);
  if (opened.ok() && bucket_)
    opened =
      checked_objects::open({how.files, how.s3, files_key_, retries_of_job()}, stop.token(), files);
  if (!opened.ok())
    return opened;
  std::optional<file_bucket> bucket; // `bucket_` has the short retry budget of clients.
  if (files)
    bucket.emplace(std::move(files), options.data_dir / "bucket");
  restore_order order{{how.restore_before, how.restore_moment}, how.restore_choice, how.founders};
  auto pause = [&stop](std::chrono::microseconds time) { return pause_for(time, stop.token()); };
  restore_job job{*target, order, {wall_clock, pause}};
  std::vector<std::string> skipped;
  if (auto chosen = job.choose(skipped); !chosen.ok())
    return chosen;
  for (auto& why : skipped)
    log::warn("event=backup-skipped text={}", why);
  auto& manifest = job.source().manifest;
  auto next = job.source().standing_of(how.restore_choice);
  if (next.self.copy && options.clustered() && secrets_.service_token == manifest.service_token)
    return {ec::forbidden,
            "a copy needs a cluster key of its own, and --cluster-key is the original's"};
  if (bucket)
    if (auto fits = bucket->owner().begin_restore(next, options.nodes.size()); !fits.ok())
      return fits;
  if (auto why = job.warning_of_loss(); !why.empty())
    log::warn("event=takeover-loses-later-writes text={}", why);
  log_abandoned_changes(job.abandoned_changes());
  auto take_file = [this, &manifest, &bucket](shard_id shard, const file_ref& file,
                                              const part_reader& read) {
    if (bucket)
      return bucket->put_if_absent(shard, file, incarnation::undrawn, manifest.time, read);
    return files_->has(file) ? status{} : write_to_disk(*files_, file, read);
  };
  restore_site site{shards_of_founder(options), *disk_, take_file, unless_told_to_stop};
  log::info("event=restoring time={} shards={}", in_utc(manifest.time), site.shards.count());
  if (auto kept = job.loaded_shards(site.rows, site.shards); kept != 0)
    log::info("event=restore-resumed shards={}", kept);
  auto done =
    discard_files_of_other_restore(site.rows, job.source(), site.shards, options.data_dir);
  if (done.ok())
    done = job.load(site);
  if (done.ok())
    done = check_before_fencing(options);
  if (done.ok() && job.must_catch_up())
    done = fence_and_catch_up(options, job);
  if (done.ok())
    done = job.finish();
  if (done.ok())
    log_access_review(job.note().review);
  return done.ok() ? job.write_service_token(options.data_dir) : done;
}

/// Takes the ports and reads the files that the start needs.
status node::check_before_fencing(const node_options& options) {
  auto done = prepare_serving(options);
  if (done.ok())
    done = renew_certificates();
  if (done.ok())
    done = bind_admin_port(options);
  if (done.ok())
    done = open_http_endpoint(options);
  auto self = std::ranges::find(options.nodes, options.self, &cluster_node::id);
  if (!done.ok() || self == options.nodes.end() || options.replace_lost // It listens already.
      || is_name_of_no_address_here(self->at.host))
    return done;
  std::vector<int> sockets;
  done = listen_on(self->at, 1, sockets);
  std::ranges::for_each(sockets, ::close);
  return done.ok() ? done : status{done.code, done.text + " (--nodes)"};
}

status node::fence_and_catch_up(const node_options& options, restore_job& job) {
  auto who = founders_of(options, secrets_);
  if (who.count > 1) {
    who.ask_peers = [this, &options] {
      return ask_running_founders(*network_, secrets_.keys.get(), options);
    };
    log::info("event=waiting-for-founders nodes={}", who.count / 2 + 1);
    if (before_waiting_)
      before_waiting_(*this);
  }
  auto done = job.fence_and_catch_up(who);
  has_fenced_ = job.has_fenced();
  if (done.ok())
    log::info("event=restore-caught-up time={}", in_utc(job.source().manifest.time));
  return done;
}

status node::read_restore_note(const node_options& options) {
  std::optional<std::string> row;
  if (auto read = read_row(*disk_, keys::restore_note(), row); !read.ok() || !row)
    return read;
  auto note = decode_restore_note(*row);
  if (!note)
    return {ec::storage_failed, "the node's note of its restore is damaged"};
  option_differences_ = describe_differences(note->options, recorded_options_of(options));
  restored_at_ = note->restored_at;
  for (auto& text : differences_from_backup())
    log::warn("event=restore-option-differs text={}", text);
  if (!note->target.empty())
    restore_note_ = std::make_shared<const restore_note>(*std::move(note));
  return {};
}

std::vector<std::string> node::differences_from_backup() const {
  auto is_recent = wall_clock() - restored_at_ < in_us(limits::restored_options_compared_for);
  return is_recent ? option_differences_ : std::vector<std::string>{};
}

/// The rows may be older than the cluster's. Clients then wait until the node has the settings.
status node::hold_clients_for_takeover() {
  std::optional<std::string> row;
  for (uint8_t i = 0; !row && i < shard_count; ++i)
    if (auto read = read_row(*disk_, keys::settings({i}), row); !read.ok())
      return read;
  auto settings = row ? decode_settings(*row) : nullptr;
  dir_->holds_clients = settings && settings->operations.takeover.is_under_way();
  return {};
}

/// A request to a target that does not answer may block the takeover's thread for longer.
void node::release_clients_in_time() {
  auto now = std::chrono::steady_clock::now();
  if (!dir_->holds_clients || !dir_->settings_known().ok())
    return;
  holds_clients_until_ = holds_clients_until_.value_or(now + limits::takeover_waits_for_target);
  if (now >= *holds_clients_until_)
    dir_->holds_clients = false;
}

/// It lacks the store and the files.
backup_context node::backup_context_for(const node_options& options) const {
  backup_source local;
  local.data_dir = options.data_dir;
  return {local, {}, bucket_, options.objects.s3, backup_key_, restore_note_, epoch_ == 1};
}

} // namespace parley
