#pragma once

#include "actors/directory.hpp"
#include "actors/observed.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <bit>
#include <chrono>
#include <optional>
#include <string>

namespace parley {

/// The disk, node or shard that a stuck actor waits for.
struct wait_cause {
  std::string name;                   ///< `disk-of-node-2`, `node-2` or `shard-7`. DO NOT CHANGE.
  std::string text;                   ///< It follows the words "waits for".
  std::chrono::microseconds waited{}; ///< 0: that is not known.
};

/// Adds `waits-for` and `stuck` if there is a cause.
inline void add_wait_facts(const std::optional<wait_cause>& x, facts& to) {
  if (x)
    to.emplace_back("waits-for", x->text);
  if (x && x->waited.count() != 0)
    to.emplace_back("stuck", x->waited);
}

/// Explains waits by this node's state at one moment. It asks no actor.
class wait_diagnosis {
public:
  using time = std::chrono::microseconds;

  wait_diagnosis(const directory& dir, time steady_now)
      : dir_(dir), now_(steady_now), write_time_(dir.journal_gauges.running_write(steady_now)) {
    for (auto& reader : dir.history)
      if (auto seen = activity_of(reader))
        read_time_ = std::max(read_time_, duration_cast<time>(seen->timer().running_handler()));
  }

  /// Returns nothing unless the actor has waited for limits::stuck_after.
  std::optional<wait_cause> of(const actor_info& x) const {
    if (x.kind == "journal" || x.kind == "history") {
      auto is_blocked = (x.kind == "journal" ? write_time_ : read_time_) >= limits::stuck_after;
      return is_blocked && x.idle >= limits::stuck_after ? of_disk() : std::nullopt;
    }
    if (x.wait.since.count() == 0 || now_ - x.wait.since < limits::stuck_after)
      return std::nullopt;
    auto result = of_shards(x.wait.shards);
    result.waited = now_ - x.wait.since;
    return result;
  }

  /// This and the next two return nothing unless a fault is known.
  std::optional<wait_cause> of_shard(shard_id x) const {
    if (dir_.is_leader_of(x))
      return of_disk();
    node_id leader{dir_.groups[x.value].leader.load()};
    if (!leader)
      return named("shard", x.value, ", which has no leader");
    auto result = of_node(leader);
    if (result)
      result->text += " and leads shard " + std::to_string(x.value);
    return result;
  }

  std::optional<wait_cause> of_node(node_id x) const {
    auto info = dir_.peers.info_of(x);
    if (info && !info->unfit)
      return std::nullopt;
    return named("node", x.value, info ? ", which is unfit" : ", which is unreachable");
  }

  std::optional<wait_cause> of_disk() const {
    auto longest = std::max(write_time_, read_time_);
    if (longest < limits::stuck_after)
      return std::nullopt;
    auto number = std::to_string(dir_.self.value);
    return wait_cause{"disk-of-node-" + number,
                      "the disk of node " + number + ", where a "
                        + (longest == write_time_ ? "write" : "read") + " has not finished",
                      longest};
  }

private:
  static wait_cause named(const std::string& kind, uint64_t number, const std::string& more) {
    return {kind + "-" + std::to_string(number), kind + " " + std::to_string(number) + more};
  }

  wait_cause of_shards(uint64_t shards) const {
    for (uint8_t i = 0; i < shard_count; ++i)
      if (auto fault = (shards >> i & 1) != 0 ? of_shard({i}) : std::nullopt)
        return *fault;
    return of_sound_shard({static_cast<uint8_t>(std::countr_zero(shards) % shard_count)});
  }

  /// The shard may itself wait for its followers, or for another shard.
  wait_cause of_sound_shard(shard_id x) const {
    if (dir_.replicas.empty())
      return named("shard", x.value, "");
    auto leader = dir_.groups[x.value].leader.load();
    auto result = leader == dir_.self.value
                    ? named("shard", x.value, ", which this node leads")
                    : named("node", leader, ", which leads shard " + std::to_string(x.value));
    for (auto& [node, peer] : dir_.peers.all())
      if (auto fault = dir_.peers.was_removed(node) ? std::nullopt : of_node(node))
        result.text += "; it may need " + fault->text;
    auto leaderless = std::count_if(dir_.groups.begin(), dir_.groups.begin() + shard_count,
                                    [](const auto& group) { return group.leader == 0; });
    if (leaderless != 0)
      result.text += "; shards without a leader: " + std::to_string(leaderless);
    return result;
  }

  const directory& dir_;
  time now_;
  time write_time_;  ///< Of the write that is running.
  time read_time_{}; ///< Of the longest read that is running.
};

} // namespace parley
