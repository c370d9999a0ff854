#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "node/node.hpp"
#include "node/steady_time.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "schema/limits/cluster.hpp"

// Whether the node can lead and serve clients.

namespace parley {

/// In a cluster the controller tells the others, and the replicas hand their groups over.
void node::look_at_disk() {
  core::disk_look seen{disk_->condition(), failures_of(*disk_),
                       dir_->journal_gauges.take_longest_write(steady_time())};
  auto trouble = disk_watch_.look(seen);
  if (cluster_
      && dir_->troubles.set(
        trouble_board::cause::disk,
        trouble.empty() ? "" : trouble + ", so this node leaves leading to others")) {
    if (trouble.empty())
      log::info("event=fit-to-lead");
    else
      log::warn("event=unfit-to-lead text={}", trouble);
  }
}

/// A send that waits for the before-send hook is in no queue of the node, so the hook's timeout is
/// added to the delay.
void node::look_at_load() {
  auto settings = dir_->settings.get();
  auto hook = settings ? settings->before_send() : nullptr;
  if (max_queue_delay_.count() != 0)
    dir_->admission.set_max_delay(
      max_queue_delay_ + std::chrono::milliseconds{hook != nullptr ? hook->timeout_ms : 0});
  dir_->admission.update(steady_time());
  overload_log_.look(dir_->admission.refused(), dir_->admission.shards_behind(), steady_time());
}

core::cluster_seen node::look_at_cluster() const {
  core::cluster_seen result{
    {},
    dir_->health.judge(real_clock(), steady_time()),
    duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - started_at_),
    dir_->agreed_format < dir_->possible_format};
  for (size_t i = 0; i < group_count; ++i)
    result.leaderless[i] = dir_->groups[i].leader == 0;
  return result;
}

void node::log_outages() {
  if (!outages_.update(look_at_cluster().leaderless, steady_time()))
    return;
  if (auto down = outages_.down(); !down.empty())
    log::warn("event=shards-down shards={}", down);
  else
    log::info("event=shards-up");
}

std::string node::why_not_ready(bool all) const {
  auto why = why_not_serving(*dir_, *disk_);
  if (why.empty() && dir_->holds_clients)
    why = "the takeover has not recorded its timeline yet";
  if (auto unchecked = dir_->fence_unchecked.load(); unchecked && why.empty())
    why = *unchecked;
  if (!why.empty() || !cluster_)
    return why;
  auto seen = look_at_cluster();
  why = all ? core::readiness::why_not_all(seen) : readiness_.why_not(seen);
  return why.empty() ? dir_->settings_known().text : why;
}

/// A load balancer keeps new clients from a node that is not ready, but leaves it its connections.
/// Clients stay if another node would do no better, and on a full disk, which serves them still.
void node::move_clients_unless_serving() {
  auto is_ready = why_not_ready().empty();
  dir_->health.with_view([is_ready](auto& view) { view.set_ready(is_ready); });
  auto why = why_not_healthy(*dir_, *disk_);
  if (why.empty() && !is_ready)
    why = look_at_cluster().health.trouble();
  if (why.empty()) {
    move_clients_at_.reset();
    dir_->health.moves_clients = false;
    return;
  }
  auto now = std::chrono::steady_clock::now();
  if (!move_clients_at_)
    move_clients_at_ = now + limits::move_clients_after;
  if (now < *move_clients_at_)
    return;
  move_clients_at_ = now + limits::move_clients_every;
  dir_->health.moves_clients = true;
  if (size_t connections = dir_->connections; connections != 0)
    log::warn("event=clients-moved connections={} text={}", connections, why);
  tell_routers(*dir_, parley::drain{});
}

} // namespace parley
