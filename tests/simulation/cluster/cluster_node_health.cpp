#include "schema/limits/disk.hpp"
#include "schema/limits/engine.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"

#include <algorithm>

// What node/node_health.cpp and the controller do about health.

namespace parley::simulation {

moment cluster_node::time() const {
  moment result{wall() + world_.skipped.count(), world_.now.steady + world_.skipped};
  if (health_) {
    result.leap = health_->clock.leap(wall(), world_.now.steady);
    result.postponed = std::max<time_us>(health_->verdict.postponement - result.leap, 0);
  }
  return result;
}

/// A frozen process does not answer, and a hung disk fails the health check.
bool cluster_node::is_ready() {
  auto now = world_.now.steady;
  if (!up_ || now < paused_until_
      || (writing_ && now >= write_began_at_ + limits::journal_slow_after))
    return false;
  core::cluster_seen seen{
    {}, health_->verdict, duration_cast<std::chrono::seconds>(now - health_->started_at)};
  auto& shards = world_.shards();
  for (size_t i = 0; i < group_count; ++i) { // Each shard in use stands for many.
    auto of = i == map_group.value ? map_group : group_id(shards[i % shards.size()]);
    seen.leaderless[i] = !groups_.at(of).core->role().leader;
  }
  return health_->readiness.why_not(seen).empty();
}

void cluster_node::look_after_health() {
  auto now = world_.now.steady;
  if (now < health_->look_at)
    return;
  health_->look_at = now + limits::raft_announce_every;
  auto longest = std::exchange(health_->longest_write, {});
  if (writing_ && now - write_began_at_ >= limits::slow_write)
    longest = std::max(longest, now - write_began_at_);
  health_->has_disk_trouble = !health_->disk.look({disk_.condition(), 0, longest}).empty()
                              && !world_.setting.mutations.ignore_disk;
  tell_own_info();
  (void)is_ready(); // Its start may end while nobody asks.
}

void cluster_node::judge_health() {
  auto& verdict = health_->verdict = health_->view.judge(wall(), world_.now.steady);
  if (world_.setting.mutations.trust_own_clock)
    verdict = {.is_cut_off = verdict.is_cut_off};
  note_fitness(id, health_->has_disk_trouble || !verdict.trouble().empty());
}

void cluster_node::tell_own_info() {
  judge_health();
  node_info own;
  own.unfit = health_->unfit.contains(id);
  own.health = health_->view.own_report(wall());
  auto bytes = encode(own);
  for (auto& [node, x] : peers_)
    send_on({'C', 0, 0}, node, {map_group, bytes, node_message_kind::info});
}

void cluster_node::hear_info(node_id from, const node_message& x) {
  auto info = *decode_node_info(x.bytes.bytes());
  note_fitness(from, info.unfit);
  health_->view.hear(from, info.health, world_.now.steady);
  judge_health();
}

void cluster_node::note_fitness(node_id of, bool unfit) {
  if (unfit ? !health_->unfit.insert(of).second : health_->unfit.erase(of) == 0)
    return;
  if (of == id)
    world_.note(id, [unfit] { return unfit ? "is unfit" : "is fit"; });
  for (auto& [group, x] : groups_)
    hand({'C', 0, 0}, {'L', group.value, 0},
         [this, group = group, of, unfit] { groups_[group].core->is_unfit(of, unfit); });
}

} // namespace parley::simulation
