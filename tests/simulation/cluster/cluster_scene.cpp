#include "schema/limits/rooms.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"
#include "tests/simulation/cluster/cluster_world.hpp"

// The cluster as its operator has it.

namespace parley::simulation {

using namespace std::chrono_literals;

uint32_t cluster_world::roll(size_t sides) {
  return static_cast<uint32_t>(dice(0, sides - 1));
}

microseconds cluster_world::time() const {
  return now.steady;
}

time_us cluster_world::wall() const {
  return now.wall;
}

std::vector<shard_id> cluster_world::all_shards() const {
  return shards();
}

void cluster_world::order(addressee to, order_body what, on_outcome then) {
  if (auto& via = any_node(dice_()); via.up())
    via.order(to, {orders_.size(), std::move(what)});
  orders_.push_back(std::move(then));
}

void cluster_world::take(const outcome& x) {
  at({}, [this, x] { std::exchange(orders_.at(x.ticket), [](const outcome&) {})(x); });
}

void cluster_world::look_at_disks(const on_disk& look) {
  for (auto& x : nodes_)
    if (x->up())
      look(x->disk());
}

void cluster_world::purge(on_purge finish) {
  for (auto& x : nodes_)
    x->purge(acknowledged, finish);
}

void cluster_world::sweep_with(const room_rules& changed) {
  constexpr microseconds sweep = limits::retention_sweep_every;
  constexpr unsigned parts = 4;
  rules = changed;
  for (auto& x : nodes_) {
    x->crash();
    x->start();
  }
  quiet_ = false;
  let_something_break();
  for (unsigned i = 0; i < parts; ++i) {
    let_pass(microseconds{dice(100'000, 900'000)});
    skip(sweep / parts);
  }
  let_pass(microseconds{dice(0, 100'000)});
  quiet_ = true;
  heal();
  let_pass(3s); // All nodes are back, and the leaders stay.
  for (unsigned i = 0; i < 2; ++i) {
    skip(sweep);
    let_pass(1s);
  }
  for (auto& x : nodes_)
    x->disk().in_memory().compact();
}

void cluster_world::let_pass(microseconds time) {
  run_until(now.steady + time, [] { return false; });
}

/// An hour of heartbeats costs as much as a hundred lives, so Raft and the links do not see it.
void cluster_world::skip(microseconds time) {
  skipped += time;
  for (auto& x : nodes_)
    x->look_at_clock();
}

} // namespace parley::simulation
