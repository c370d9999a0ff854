#include "node/backup/cluster_backups.hpp"

#include "actors/log.hpp"
#include "node/ask_node.hpp"
#include "node/backup/backup_pace.hpp"
#include "node/backup/backup_schedule.hpp"
#include "persistence/backup/cluster/cluster_restore.hpp"
#include "persistence/backup/cluster/pruning.hpp"
#include "persistence/secrets.hpp"
#include "schema/limits/backups.hpp"
#include "schema/text/utc.hpp"

#include <utility>

namespace parley {

namespace {

using job_verb = admin::cluster_backup::verb;
using job_state = admin::backup_status::state;

uint64_t milliseconds_since(time_us x) {
  return static_cast<uint64_t>(std::max<time_us>(wall_clock() - x, 0) / 1000);
}

void show_backup(const made_backup& x, admin::backup_status& on) {
  on.time = x.time;
  on.bytes = x.bytes;
  on.copied = x.uploaded;
  on.files = x.files;
  on.missing_files = x.missing_files;
}

} // namespace

cluster_backups::cluster_backups(backup_context context, admin_endpoint_ptr endpoint)
    : context_(std::move(context)), endpoint_(std::move(endpoint)), dir_(*endpoint_->dir),
      share_(context_, dir_), shipping_(context_, dir_), review_(context_, endpoint_) {
  // nop
}

status cluster_backups::begin(admin::cluster_backup job) {
  if (job.what == job_verb::revoke_access || job.what == job_verb::keep_access
      || job.what == job_verb::repeat_erasures)
    return review_.decide(job.what);
  auto schedule = dir_.operations().schedule;
  auto is_extra = schedule.keep != 0 && job.plan.keep == 0
                  && (job.plan.target.empty() || job.plan.target == schedule.target);
  return begin_job(std::move(job), is_extra ? cause::extra_order : cause::order);
}

status cluster_backups::begin_job(admin::cluster_backup job, cause why) {
  if (job.what > job_verb::verify)
    return {ec::unsupported, std::string{text_of(ec::unsupported)}};
  auto known = dir_.operations();
  if (job.plan.target.empty() && !known.schedule.target.empty())
    job.plan = known.schedule;
  if (job.plan.target.empty() && job.what == job_verb::verify && !known.backups.empty())
    job.plan.target = known.backups.back().target;
  if (job.plan.target.empty())
    return {ec::malformed, "there is no schedule: name a target"};
  // A scheduled job meets the same error on its thread, and notes it there.
  if (auto usable = context_.check(job.plan.target); !usable.ok() && is_order(why))
    return usable;
  std::lock_guard lock{mutex_};
  if (stopped_.stop_requested())
    return {ec::stopping, std::string{text_of(ec::stopping)}};
  if (!endpoint_->cluster_backups->begin(job.plan.target))
    return {ec::forbidden, "this node is already creating or verifying a cluster backup"};
  endpoint_->cluster_backups->write([&job](auto& x) { x.verifies = job.what == job_verb::verify; });
  job_ = std::jthread{[this, job, why](const std::stop_token& stop) { run(job, why, stop); }};
  return {};
}

status cluster_backups::cancel() {
  std::lock_guard lock{mutex_};
  if (!endpoint_->cluster_backups->cancel())
    return {ec::no_request, "no backup or verification is running on this node"};
  job_.request_stop();
  return {};
}

status cluster_backups::take(const admin::backup_step& x, admin::backup_part& part) {
  if (x.what == admin::backup_step::verb::prepare && x.id != attempt_
      && endpoint_->cluster_backups->now().is == job_state::running)
    return {ec::conflict, "it is already creating or verifying a cluster backup"};
  if (x.what >= admin::backup_step::verb::cut)
    return shipping_.take(x, part);
  part.after = shipping_.state_at(x.plan.target).value_or(shipping_state{}).beat;
  return share_.take(x, part);
}

void cluster_backups::lead_shipping(const backup_plan& schedule) {
  auto term = dir_.groups[0].own_term.load();
  auto known = shipping_.state_at(schedule.target);
  if (!known || (term == 0 && !dir_.replicas.empty()))
    lead_.reset();
  else if (!lead_ || !lead_->is_for(schedule.target, term))
    lead_.emplace(context_, dir_, asker(), schedule.target, term, *known);
}

void cluster_backups::look_after() {
  auto known = dir_.operations();
  share_.look_after();
  shipping_.look_after();
  review_.look_after();
  lead_shipping(known.schedule);
  auto now = std::chrono::steady_clock::now();
  if (endpoint_->cluster_backups->now().is == job_state::running)
    scheduled_at_ = now; // The result needs a moment to reach this node's copy of the settings.
  if (!dir_.is_leader_of({0}) || dir_.draining || now < scheduled_at_ + limits::backup_jobs_apart)
    return;
  if (lead_ && lead_->is_starting())
    return;
  auto job = due_backup_job(known, wall_clock());
  auto why = cause::schedule;
  auto chain_waits_since = lead_ ? lead_->wants_backup_since(newest_backup_in(known)) : 0;
  if ((!job || job->what == job_verb::verify)
      && is_extra_backup_due(known, chain_waits_since, wall_clock())) {
    job = {job_verb::create, known.schedule};
    why = cause::new_chain;
  }
  if (!job)
    return;
  scheduled_at_ = now;
  if (auto begun = begin_job(*job, why); !begun.ok())
    log::error("event=backup-failed text={}", begun.text);
}

void cluster_backups::stop() {
  lead_.reset();
  review_.stop();
  std::unique_lock lock{mutex_};
  stopped_.request_stop();
  auto ending = std::move(job_);
  lock.unlock();
}

// -- the job's thread -------------------------------------------------------------------------

frame cluster_backups::ask(const admin::request_body& what) const {
  return ask_node(endpoint_, what, {"this node", admin::key_kind::node});
}

step_asker cluster_backups::asker() const {
  return [this](const std::vector<node_id>& nodes, const admin::backup_step& step) {
    auto bytes = ask(admin::at_nodes{nodes, admin::encode(admin::request{1, step})});
    auto reply = admin::decode_reply(bytes);
    auto answers = std::get_if<admin::node_answers>(&reply->body);
    return answers != nullptr ? *answers : admin::node_answers{{{dir_.self, bytes}}};
  };
}

void cluster_backups::run(const admin::cluster_backup& job, cause why,
                          const std::stop_token& stop) {
  auto began = wall_clock();
  auto verifies = job.what == job_verb::verify;
  std::unique_ptr<backup_target> target;
  auto done = context_.check(job.plan.target);
  if (done.ok())
    done = backup_target::open(context_.place_of_job(job.plan.target), stop, target);
  if (done.ok())
    done = verifies ? verify(job.plan, *target, stop) : create(job.plan, why, *target, stop);
  auto is_cancelled = !done.ok() && endpoint_->cluster_backups->is_cancelled();
  if (is_cancelled)
    done.text = verifies ? "the verification was cancelled" : "the backup was cancelled";
  if (!done.ok() && verifies)
    log::error("event=backup-not-verified text={}", done.text);
  else if (!done.ok())
    log::error("event=backup-failed text={}", done.text);
  // Another job notes its own result. The schedule needs a cancelled job's note for its pause.
  if (!done.ok() && done.code != ec::conflict && (!is_cancelled || !is_order(why)))
    note({.what = verifies ? change_operations::verb::note_verified
                           : change_operations::verb::note_backup,
          .failure = done.text});
  endpoint_->cluster_backups->write([&](admin::backup_status& x) {
    x.is = done.ok() ? job_state::made : job_state::failed;
    x.text = done.text;
    x.milliseconds = milliseconds_since(began);
  });
}

void cluster_backups::note(const change_operations& x) const {
  auto stop = stopped_.get_token();
  std::string why = "shard 0 does not answer";
  for (unsigned tries = 0; tries < limits::backup_attempts && !stop.stop_requested(); ++tries) {
    auto bytes = ask(admin::give_command{admin::every_shard{}, x});
    auto reply = admin::decode_reply(bytes);
    if (std::holds_alternative<facts>(reply->body))
      return;
    if (auto refused = std::get_if<admin::error>(&reply->body);
        refused != nullptr && refused->code == ec::storage_full) {
      why = "the node's disk is full";
      break;
    }
    pause_for(limits::backup_attempts_apart, stop);
  }
  log::warn("event=backup-not-noted text={}", why);
}

status cluster_backups::take_with_retries(const backup_plan& plan, const std::stop_token& stop,
                                          taken_backup& out) {
  auto show = [this](uint64_t read, uint64_t uploaded) {
    endpoint_->cluster_backups->write([read, uploaded](admin::backup_status& x) {
      x.done = read;
      x.copied = uploaded;
    });
  };
  for (unsigned tries = 1;; ++tries) {
    attempt_ = random_number();
    auto done = take_backup({asker(), show, stop},
                            {.id = attempt_, .plan = plan, .key = context_.name_of_key()}, out);
    if (done.code != ec::retry || tries == limits::backup_attempts)
      return done;
    log::warn("event=backup-begins-again text={}", done.text);
    if (!pause_for(limits::backup_attempts_apart, stop))
      return done;
  }
}

status cluster_backups::create(const backup_plan& plan, cause why, backup_target& target,
                               const std::stop_token& stop) {
  auto by = dir_.standing();
  if (!by)
    return {ec::retry, "this node has not joined its cluster yet"};
  auto began = wall_clock();
  taken_backup taken;
  std::vector<std::string> damaged;
  auto done = target.admit(*by, damaged);
  for (auto& damage : damaged)
    if (done.ok())
      log::warn("event=backup-skipped text={}", damage);
  if (done.ok())
    done = hold_timeline(target, claim_in(plan.target, *by, context_.note_of(*by)), {});
  if (done.ok())
    done = take_with_retries(plan, stop, taken);
  auto& manifest = taken.manifest;
  for (uint8_t i = 0; done.ok() && i < shard_count; ++i) {
    stored_index unused;
    if (done = target.read({i}, manifest.shards[i].index, unused); done.code == ec::unknown_file)
      done.text += ": is " + plan.target + " the same place on all nodes?";
  }
  if (!done.ok())
    return done;
  manifest.extra = why == cause::new_chain || why == cause::extra_order;
  manifest.format = dir_.format;
  manifest.options = context_.local.options;
  manifest.deployment = by->deployment;
  manifest.incarnation = by->self;
  manifest.incarnation.token_secret.clear();
  manifest.service_token = read_hex(context_.local.data_dir / "service.token").value_or("");
  if (auto written = target.write(manifest); !written.ok())
    return written;
  auto made = summary_of(manifest, plan.target);
  made.milliseconds = milliseconds_since(began);
  log::info("event=cluster-backup-made time={} bytes={} uploaded={} missing={} held-us={} ms={}",
            in_utc(made.time), made.bytes, made.uploaded, made.missing_files, taken.held.count(),
            made.milliseconds);
  endpoint_->cluster_backups->write([&](admin::backup_status& x) {
    show_backup(made, x);
    x.held_us = static_cast<uint64_t>(taken.held.count());
  });
  note({.what = change_operations::verb::note_backup, .plan = plan, .backup = made});
  if (plan.keep != 0)
    drop_old(plan, *by, target);
  return {};
}

/// A node that is cut off cannot refuse another node's backup, so it stops pruning.
void cluster_backups::drop_old(const backup_plan& plan, const standing& by,
                               backup_target& target) const {
  auto is_in_touch = [this] { return dir_.replicas.empty() || dir_.groups[0].leader != 0; };
  auto shipping = shipping_.state_at(plan.target);
  auto pruned = prune(
    target, {by, plan.keep, wall_clock(), is_in_touch, shipping ? shipping->beat : UINT64_MAX});
  if (pruned.ok() || pruned.code == ec::stopping)
    return;
  log::warn("event=backups-not-pruned text={}", pruned.text);
  note({.what = change_operations::verb::note_backup,
        .failure = "the backup is made, but old ones were not pruned: " + pruned.text});
}

status cluster_backups::verify(const backup_plan& plan, backup_target& target,
                               const std::stop_token& stop) {
  stored_backup newest;
  made_backup made;
  auto& board = *endpoint_->cluster_backups;
  backup_pace pace{plan.rate, stop};
  auto count = [&board, &pace](uint64_t bytes) {
    board.write([bytes](admin::backup_status& x) { x.done += bytes; });
    return pace.pay(bytes);
  };
  auto done = verify_backup(target, {}, context_.local.data_dir / "verifying", newest, [&] {
    made = summary_of(newest.manifest, plan.target);
    made.time = newest.path.backup_time;
    board.write([&made](admin::backup_status& x) { show_backup(made, x); });
    return restore_progress{count};
  });
  if (!done.ok())
    return done;
  log::info("event=backup-verified time={}", in_utc(made.time));
  note({.what = change_operations::verb::note_verified, .backup = made});
  return {};
}

} // namespace parley
