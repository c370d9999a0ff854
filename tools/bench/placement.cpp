// Prints how evenly the real placement would spread more shards than today's over many nodes in
// three zones. docs/decisions/0090-beyond-twenty-nodes.md draws the conclusions.

#include "actors/core/cluster/placement.hpp"

#include <algorithm>
#include <cstdio>
#include <set>

namespace {

using namespace parley;

constexpr size_t replicas = 3;
constexpr size_t zones = 3;

using placing = std::vector<std::vector<node_id>>;

placing place_all(size_t shards, size_t node_count) {
  std::vector<cluster_node> nodes;
  for (uint64_t i = 1; i <= node_count; ++i)
    nodes.push_back({{i}, {}, std::to_string(i % zones)});
  placing result(shards);
  for (size_t shard = 0; shard < shards; ++shard)
    result[shard] = core::place(shard, nodes, replicas);
  return result;
}

size_t count_moves(const placing& before, const placing& after) {
  size_t result = 0;
  for (size_t shard = 0; shard < before.size(); ++shard)
    for (auto node : after[shard])
      result += std::ranges::count(before[shard], node) == 0;
  return result;
}

double ratio(size_t x, size_t y) {
  return static_cast<double>(x) / static_cast<double>(y);
}

void print_row(size_t nodes, size_t shards) {
  auto placed = place_all(shards, nodes);
  std::vector<size_t> held(nodes);
  std::set<std::pair<node_id, node_id>> sharing; // In both orders.
  for (auto& group : placed)
    for (auto node : group) {
      ++held[node.value - 1];
      for (auto other : group)
        if (other != node)
          sharing.emplace(node, other);
    }
  auto [least, most] = std::ranges::minmax(held);
  std::printf("| %zu | %zu | %zu to %zu | %td | %.2f | %zu | %.0f%% |\n", nodes, shards, least,
              most, std::ranges::count(held, 0u), ratio(most * nodes, shards * replicas),
              count_moves(placed, place_all(shards, nodes + 1)),
              100 * ratio(sharing.size(), nodes * (nodes - 1)));
}

} // namespace

int main() {
  std::puts("| nodes | shards | replicas on a node | empty nodes | fullest / mean "
            "| replicas that a join moves | pairs of nodes that share a shard |\n"
            "|---|---|---|---|---|---|---|");
  print_row(20, shard_count);
  for (size_t shards = shard_count; shards <= 16'384; shards *= 4)
    print_row(200, shards);
}
