#include "tests/simulation/cluster/cluster_node.hpp"
#include "tests/simulation/cluster/cluster_world.hpp"

#include <algorithm>

// What is between nodes, and what goes wrong with it and with them.

namespace parley::simulation {

cable cluster_world::cable_of(node_id from, node_id to) const {
  auto there = cables_.find({from, to});
  auto back = cables_.find({to, from});
  auto there_is = there == cables_.end() ? cable::good : there->second;
  auto back_is = back == cables_.end() ? cable::good : back->second;
  return there_is == cable::broken || back_is == cable::broken ? cable::broken : there_is;
}

void cluster_world::cut(node_id from, node_id to, cable x) {
  cables_[{from, to}] = x;
}

uint64_t cluster_world::connection(node_id from, node_id to) {
  auto& x = connections_[{from, to}];
  auto how = cable_of(from, to);
  auto there = node(to).up() && how != cable::broken;
  if (!there || (x.number != 0 && x.life != node(to).life)) {
    counts.of["frames lost"] += x.on_their_way.size();
    x = {};
  }
  if (there && x.number == 0 && how == cable::good && cable_of(to, from) == cable::good
      && chance(0.3)) {
    x.number = ++connections_made_;
    x.life = node(to).life;
  }
  return x.number;
}

void cluster_world::carry(node_id from, node_id to, uint64_t connection, const frame& bytes) {
  auto& x = connections_[{from, to}];
  if (connection == 0 || x.number != connection)
    return;
  x.on_their_way.push_back(bytes);
  auto delay = stalls(0.01) ? dice(10'000, 150'000) : dice(100, 3000);
  x.last_arrival = std::max(x.last_arrival, now.steady + microseconds{delay});
  at(x.last_arrival - now.steady, [this, from, to, connection] { arrive(from, to, connection); });
}

void cluster_world::arrive(node_id from, node_id to, uint64_t number) {
  auto& x = connections_[{from, to}];
  if (x.number != number || x.on_their_way.empty())
    return;
  if (cable_of(from, to) == cable::silent) {
    if (chance(0.01)) // As when CAF moves to another connection: the sender is not told.
      x.on_their_way.pop_front();
    else
      ++x.stalled;
    return;
  }
  auto bytes = std::move(x.on_their_way.front());
  x.on_their_way.pop_front();
  if (node(to).up() && node(to).life == x.life)
    node(to).hear(bytes);
}

void cluster_world::refuse(node_id by, node_id who, const peer_refusal& why) {
  at(microseconds{dice(100, 3000)}, [this, by, who, why] {
    if (cable_of(by, who) == cable::silent)
      return refuse(by, who, why);
    if (node(who).up() && cable_of(by, who) == cable::good)
      node(who).refused(by, why);
  });
}

void cluster_world::heal() {
  cables_.clear();
  for (auto& [ends, x] : connections_)
    for (auto n = std::exchange(x.stalled, 0); n != 0; --n)
      at(microseconds{dice(100, 50'000)},
         [this, ends = ends, number = x.number] { arrive(ends.first, ends.second, number); });
}

void cluster_world::reset_connections() {
  for (auto& [ends, x] : connections_)
    if (chance(0.3)) {
      counts.of["frames lost"] += x.on_their_way.size();
      x = {};
    }
}

void cluster_world::let_something_break() {
  if (quiet_ || faults_stay_)
    return;
  at(microseconds{dice(20'000, 700'000)}, [this] { let_something_break(); });
  auto one = nodes_[dice(0, nodes_.size() - 1)]->id;
  auto any_cut = [this] { return chance(0.6) ? cable::silent : cable::broken; };
  switch (dice(0, setting.full_disks ? 8 : 7)) {
    case 0:
    case 1:
      if (node(one).up()) {
        node(one).crash();
        at(microseconds{dice(5'000, 900'000)}, [this, one, life = node(one).life] {
          if (node(one).life == life && !is_gone(one))
            node(one).start();
        });
      }
      break;
    case 2: // One way here, both ways there.
      heal();
      note({}, [] { return "some cables are cut"; });
      ++counts.of["partitions"];
      for (auto& x : nodes_)
        for (auto& y : nodes_)
          if (x != y && chance(0.3))
            cut(x->id, y->id, any_cut());
      break;
    case 3:
    case 4: {
      heal();
      note(one, [] { return "is alone"; });
      ++counts.of["partitions"];
      auto how = any_cut();
      for (auto& x : nodes_)
        if (x->id != one) {
          cut(x->id, one, how);
          cut(one, x->id, how);
        }
      break;
    }
    case 5:
      heal();
      break;
    case 6:
      node(one).pause(microseconds{dice(50'000, 900'000)});
      break;
    case 7:
      reset_connections();
      break;
    default:
      node(one).fill_disk(microseconds{dice(50'000, 800'000)});
      break;
  }
}

} // namespace parley::simulation
