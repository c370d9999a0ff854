#include "tests/simulation/cluster_node.hpp"
#include "tests/simulation/cluster_world.hpp"

// The cluster as its operator has it.

namespace parley::simulation {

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

void cluster_world::purge(on_disk erased) {
  for (auto& x : nodes_)
    x->purge(acknowledged, erased);
}

} // namespace parley::simulation
