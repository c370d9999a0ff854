#include "node/fence_watch.hpp"

#include "actors/end_process.hpp"
#include "node/ask_node.hpp"
#include "persistence/backup/cluster/backup_target.hpp"
#include "persistence/objects/fence.hpp"
#include "persistence/objects/pause.hpp"
#include "schema/limits/backups.hpp"

#include <utility>

namespace parley {

namespace {

void end_if_fenced(const status& x) {
  if (x.code == ec::revoked)
    end_process("event=fenced text={}", x.text);
}

/// A restore has paused the schedule, but shares its target with its parent all the same.
std::string scheduled_target(const operations& x) {
  return x.schedule.target.empty() ? x.takeover.paused_schedule.target : x.schedule.target;
}

} // namespace

fence_watch::fence_watch(backup_context context, directory_ptr dir)
    : context_(std::move(context)), dir_(std::move(dir)),
      thread_([this](const std::stop_token& stop) { watch(stop); }) {
  // nop
}

void fence_watch::wait_for_first_look() {
  looked_.get_future().wait_for(limits::first_fence_look_within);
}

void fence_watch::watch(const std::stop_token& stop) {
  using clock = std::chrono::steady_clock;
  clock::time_point look_at{};
  clock::time_point take_over_at{};
  uint64_t version = 0;
  auto is_first = true;
  do {
    auto self = dir_->standing();
    auto settings = dir_->settings.get();
    auto has_news = std::exchange(version, version_of(settings)) != version;
    if (self && (clock::now() >= look_at || has_news)) {
      look(*self, settings ? scheduled_target(settings->operations) : "", stop);
      look_at = clock::now() + limits::fence_looked_for_every;
    }
    if (std::exchange(is_first, false))
      looked_.set_value();
    if (!self || !settings || !dir_->is_leader_of({0}))
      continue;
    auto& state = settings->operations.takeover;
    if (state.is_under_way() && (state.failure.empty() || clock::now() >= take_over_at)) {
      take_over(*self, stop);
      take_over_at = clock::now() + limits::fence_looked_for_every;
    }
  } while (pause_for(limits::takeover_noticed_within, stop));
}

/// A store that does not answer changes nothing: its jobs report that.
void fence_watch::look(const standing& self, const std::string& target,
                       const std::stop_token& stop) const {
  std::unique_ptr<checked_objects> backups;
  if (!target.empty() && checked_objects::open(context_.place_of(target), stop, backups).ok())
    end_if_fenced(check_fence(*backups, self));
  if (!context_.bucket)
    return;
  if (!dir_->settings_known().ok()) // OWNER has a time from them.
    return end_if_fenced(context_.bucket->check_fence(self));
  auto unused = bucket_rights::guest;
  auto admitted = context_.bucket->owner().admit(self, unused);
  end_if_fenced(admitted);
  if (!admitted.ok() && admitted.code != ec::conflict)
    return;
  auto trouble = admitted.ok() ? "" : admitted.text + "; this node takes no uploads";
  if (dir_->troubles.set(trouble_board::cause::bucket, trouble) && !trouble.empty())
    log::error("event=bucket-refused text={}", trouble);
}

void fence_watch::take_over(const standing& self, const std::stop_token& stop) const {
  auto endpoint = dir_->operators.load().lock();
  if (!endpoint)
    return; // The node is still starting.
  auto done = fence_others(self, stop);
  end_if_fenced(done);
  if (stop.stop_requested())
    return;
  if (done.ok())
    log::info("event=took-over from={}", name_of_incarnation(self.self.parent));
  else
    log::error("event=takeover-failed text={}", done.text);
  change_operations note{.what = change_operations::verb::note_takeover, .failure = done.text};
  (void)ask_node(endpoint, admin::give_command{admin::every_shard{}, note},
                 {"this node", admin::key_kind::node});
}

/// A target that cannot be reached does not hold up the takeover. The first backup fences there.
status fence_watch::fence_others(const standing& self, const std::stop_token& stop) const {
  if (auto done = context_.bucket ? context_.bucket->owner().take_over(self) : status{}; !done.ok())
    return done;
  auto name = scheduled_target(dir_->operations());
  if (name.empty())
    return {};
  std::unique_ptr<backup_target> target;
  auto done = backup_target::open(context_.place_of(name), stop, target);
  if (done.ok())
    done = target->take_over(self);
  if (!done.ok())
    log::warn("event=target-not-fenced text={}", done.text);
  return {};
}

} // namespace parley
