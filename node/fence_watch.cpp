#include "node/fence_watch.hpp"

#include "node/ask_node.hpp"
#include "node/backup/end_if_fenced.hpp"
#include "persistence/backup/cluster/access_review.hpp"
#include "persistence/objects/pause.hpp"
#include "schema/limits/backups.hpp"

#include <fstream>
#include <utility>

namespace parley {

namespace {

/// A restore has paused the schedule, but shares its target with its parent all the same.
std::string scheduled_target(const operations& x) {
  return x.schedule.target.empty() ? x.takeover.paused_schedule.target : x.schedule.target;
}

} // namespace

fence_watch::fence_watch(backup_context context, directory_ptr dir)
    : context_(std::move(context)), dir_(std::move(dir)), file_(context_.local.data_dir) {
  hold_clients_after_downtime();
  thread_ = std::jthread{[this](const std::stop_token& stop) { watch(stop); }};
}

void fence_watch::wait_for_first_look() {
  auto looked = looked_.get_future();
  if (std::error_code error;
      std::filesystem::exists(fence_marker_in(context_.local.data_dir), error))
    looked.wait();
  looked.wait_for(limits::first_fence_look_within);
}

void fence_watch::watch(const std::stop_token& stop) {
  using clock = std::chrono::steady_clock;
  std::stop_callback ends_requests{stop, [this] { kept_.stop(); }};
  clock::time_point look_at{};
  clock::time_point take_over_at{};
  uint64_t version = 0;
  auto is_first = true;
  auto led = false;
  do {
    auto self = dir_->standing();
    auto settings = dir_->settings.get();
    auto has_news = std::exchange(version, version_of(settings)) != version;
    auto leads = dir_->is_leader_of({0});
    if (self && is_first)
      recheck_old_fence(*self);
    if (auto is_elected = !std::exchange(led, leads) && leads;
        self && (clock::now() >= look_at || has_news || is_elected)) {
      look(*self);
      look_at = clock::now() + limits::fence_looked_for_every;
    }
    if (std::exchange(is_first, false))
      looked_.set_value();
    reconsider_hold();
    if (!self || !settings)
      continue;
    auto& state = settings->operations.takeover;
    if (!state.is_under_way() || !state.failure.empty())
      dir_->holds_clients = false;
    if (leads && state.is_under_way() && (state.failure.empty() || clock::now() >= take_over_at)) {
      take_over(*self, stop);
      take_over_at = clock::now() + limits::fence_looked_for_every;
    }
  } while (pause_for(limits::takeover_noticed_within, stop));
}

watched_targets fence_watch::targets_of(const standing& self) {
  auto open = [this](const std::string& name, std::shared_ptr<backup_target>& out) {
    return kept_.open(context_.place_of(name), out);
  };
  return {open, dir_->settings_known().ok() ? scheduled_target(dir_->operations()) : file_.target(),
          context_.note_of(self)};
}

void fence_watch::end_if_fenced(const status& x, const standing& self) {
  parley::end_if_fenced(x, context_.local.data_dir, targets_of(self).checked_by(self));
}

/// A node that has seen its fence goes on only if it can see that the fence is gone.
void fence_watch::recheck_old_fence(const standing& self) {
  auto marker = fence_marker_in(context_.local.data_dir);
  std::error_code error;
  if (!std::filesystem::exists(marker, error))
    return;
  std::string name;
  status gone;
  if (!std::getline(std::ifstream{marker}, name))
    gone = {ec::storage_full, "the disk was too full to record the backup target"};
  std::shared_ptr<backup_target> target;
  if (!name.empty())
    gone = targets_of(self).open(name, target);
  if (target)
    gone = confirm_unfenced(*target, self);
  if (gone.ok() && context_.bucket)
    gone = context_.bucket->check_fence(self);
  if (!gone.ok() && gone.code != ec::revoked)
    gone = {ec::revoked, "this node was fenced, and cannot check whether the takeover was undone: "
                           + gone.text + "; if it was, delete " + marker.string()};
  if (!gone.ok())
    end_process("event=fenced text={}", gone.text);
  std::filesystem::remove(marker, error);
}

/// Remembers the scheduled target once it has a backup. Before that, nobody can take over from it.
/// `checked` is the result of the check for the fence.
void fence_watch::confirm_target(const watched_targets& where, const standing& self,
                                 status checked) {
  auto name = self.self.copy ? "" : where.scheduled;
  if (!file_.target().empty() && name != file_.target()) {
    file_.write(confirmed_ = {});
    release_clients("schedule-changed");
  }
  auto is_first =
    (!name.empty() || dir_->settings_known().ok()) && !std::exchange(has_checked_schedule_, true);
  if (name.empty() || name == confirmed_)
    return;
  std::shared_ptr<backup_target> target;
  if (checked.ok())
    checked = where.open(name, target);
  if (target)
    checked = require_backup(*target);
  if (checked.ok()) {
    file_.write(confirmed_ = name);
    release_clients("no-fence");
  } else if (is_first && checked.code != ec::stopping) {
    log::warn("event=fence-unchecked text={}", checked.text);
  }
}

void fence_watch::hold_clients_after_downtime() {
  auto downtime = file_.age();
  if (file_.target().empty() || downtime <= limits::downtime_without_fence_check)
    return;
  auto why = "this node was down for " + std::to_string(downtime / std::chrono::minutes{1})
             + " minutes, and takes no clients until it has checked in " + file_.target()
             + " that no restore has taken over; if none has, delete " + file_.path().string();
  log::info("event=clients-held text={}", why);
  dir_->fence_unchecked = std::make_shared<const std::string>(std::move(why));
}

/// A held node does not note that it runs, or a restart would end the hold.
void fence_watch::reconsider_hold() {
  auto now = std::chrono::steady_clock::now();
  if (now < reconsider_at_)
    return;
  if (!dir_->fence_unchecked.load()) {
    file_.touch();
    reconsider_at_ = now + limits::uptime_noted_every;
    return;
  }
  reconsider_at_ = now + limits::ready_peers_asked_every;
  if (file_.is_deleted())
    release_clients("file-deleted");
  else if (has_ready_peer())
    release_clients("ready-peer");
}

void fence_watch::release_clients(std::string_view reason) {
  if (dir_->fence_unchecked.exchange(nullptr))
    log::info("event=clients-released reason={}", reason);
}

/// A ready node has checked for the fence, or has not been down. This one is not ready.
bool fence_watch::has_ready_peer() const {
  auto endpoint = dir_->operators.load().lock();
  if (!endpoint || !dir_->peers.any_stays())
    return false;
  admin::at_nodes question{{}, admin::encode(admin::request{1, admin::ask_status{}})};
  auto bytes = ask_node(endpoint, question, {"this node", admin::key_kind::node});
  auto reply = admin::decode_reply(bytes);
  auto answers = reply ? std::get_if<admin::node_answers>(&reply->body) : nullptr;
  return answers != nullptr && std::ranges::any_of(answers->items, [](const auto& x) {
           auto answer = admin::decode_reply(x.reply);
           auto state = answer ? std::get_if<admin::node_status>(&answer->body) : nullptr;
           return state != nullptr && state->not_ready.empty();
         });
}

/// A store that does not answer changes nothing: its jobs report that.
void fence_watch::look(const standing& self) {
  auto leads = dir_->is_leader_of({0}) && dir_->settings_known().ok();
  auto where = targets_of(self);
  auto held = check_.look(where, self, leads);
  end_if_fenced(held, self);
  confirm_target(where, self, held);
  has_checked_undo_ = leads && held.ok() && (has_checked_undo_ || review_undo(self).ok());
  if (!context_.bucket)
    return;
  if (!dir_->settings_known().ok()) // OWNER has a time from them.
    return end_if_fenced(context_.bucket->check_fence(self), self);
  auto unused = bucket_rights::guest;
  auto admitted = context_.bucket->owner().admit(self, unused);
  end_if_fenced(admitted, self);
  if (!admitted.ok() && admitted.code != ec::conflict)
    return;
  auto trouble = admitted.ok() ? "" : admitted.text + "; this node takes no uploads";
  if (dir_->troubles.set(trouble_board::cause::bucket, trouble) && !trouble.empty())
    log::error("event=bucket-refused text={}", trouble);
}

void fence_watch::take_over(const standing& self, const std::stop_token& stop) {
  auto endpoint = dir_->operators.load().lock();
  if (!endpoint)
    return; // The node is still starting.
  auto waits = false;
  auto done = fence_others(self, waits);
  end_if_fenced(done, self);
  if (done.ok() && dir_->operations().takeover.needs_review)
    waits = !review_takeover(self).ok();
  if (waits || stop.stop_requested())
    return;
  if (done.ok())
    log::info("event=took-over from={}", name_of_incarnation(self.self.parent));
  else
    log::error("event=takeover-failed text={}", done.text);
  change_operations note{.what = change_operations::verb::note_takeover, .failure = done.text};
  (void)ask_node(endpoint, admin::give_command{admin::every_shard{}, note},
                 {"this node", admin::key_kind::node});
}

/// The bucket is checked first, so that a takeover which it refuses fences nobody.
status fence_watch::fence_others(const standing& self, bool& waits) {
  using namespace std::chrono;
  auto owner = context_.bucket ? &context_.bucket->owner() : nullptr;
  if (auto fits = owner != nullptr ? owner->check_takeover(self) : status{}; !fits.ok())
    return fits;
  std::vector<std::string> unreached;
  auto steady = duration_cast<microseconds>(steady_clock::now().time_since_epoch());
  auto done = check_.take_over(targets_of(self), self, steady, unreached);
  waits = done.code == ec::retry;
  for (auto& why : unreached)
    log::warn("event=target-not-fenced text={}", why);
  return done.ok() && owner != nullptr ? owner->take_over(self) : done;
}

/// A target that cannot be read stops no takeover, and becomes a gap of the review.
status fence_watch::review_takeover(const standing& self) {
  auto where = targets_of(self);
  auto source = where.note != nullptr ? where.note->target : "";
  std::vector<rollback> found;
  for (auto& name : {source, where.scheduled != source ? where.scheduled : ""})
    if (std::shared_ptr<backup_target> target;
        !name.empty()
        && !(where.open(name, target).ok()
             && add_takeover_rollbacks(*target, self.self, found).ok()))
      found.push_back({self.self.restored_from, 0});
  return request_review(found);
}

status fence_watch::review_undo(const standing& self) {
  auto where = targets_of(self);
  auto& name =
    where.scheduled.empty() && where.note != nullptr ? where.note->target : where.scheduled;
  if (name.empty() || self.self.copy)
    return {};
  std::shared_ptr<backup_target> target;
  if (auto opened = where.open(name, target); !opened.ok())
    return opened;
  return request_review_of_undo(*target, self.self, [this](auto& x) { return request_review(x); });
}

status fence_watch::request_review(const std::vector<rollback>& rollbacks) const {
  auto endpoint = dir_->operators.load().lock();
  if (!endpoint)
    return {ec::retry, "the node is still starting"};
  for (auto& x : rollbacks) {
    change_operations request{.what = change_operations::verb::request_review, .to_review = x};
    auto bytes = ask_node(endpoint, admin::give_command{admin::every_shard{}, request},
                          {"this node", admin::key_kind::node});
    if (auto reply = admin::decode_reply(bytes);
        !reply || !std::holds_alternative<facts>(reply->body))
      return {ec::retry, "shard 0 does not answer"};
  }
  return {};
}

} // namespace parley
