#include "schema/admin/cluster_shares.hpp"

#include <algorithm>
#include <set>

namespace parley::admin {

namespace {

/// A replica is complete with a vote and with its files.
bool is_complete(const cluster_status::group& group, node_id node) {
  auto files = std::ranges::find(group.files, node, &cluster_status::replica_files::node);
  return std::ranges::count(group.voters, node) != 0
         && (files == group.files.end() || files->complete);
}

} // namespace

std::map<node_id, share> shares_of(const cluster_status& x) {
  std::map<node_id, share> result;
  for (auto& group : x.groups) {
    if (group.leader)
      ++result[group.leader].leads;
    for (auto node : group.voters)
      result[node].holds += is_complete(group, node);
    for (auto node : group.wanted)
      ++result[node].shall_hold;
  }
  return result;
}

size_t to_come(const cluster_status& x) {
  size_t result = 0;
  for (auto& group : x.groups)
    if (group.leader)
      for (auto node : group.wanted)
        result += !is_complete(group, node);
  return result;
}

size_t led_by_nobody(const cluster_status& x) {
  return static_cast<size_t>(
    std::count_if(x.groups.begin(), x.groups.end(), [](auto& y) { return !y.leader; }));
}

std::map<std::string, size_t> exposed_groups(const cluster_status& x) {
  std::map<std::string, std::set<node_id>> zones;
  for (auto& node : x.nodes)
    if (!node.zone.empty())
      zones[node.zone].insert(node.id);
  std::map<std::string, size_t> result;
  for (auto& [zone, nodes] : zones)
    for (auto& group : x.groups) {
      size_t there = 0;
      for (auto node : group.wanted)
        there += nodes.contains(node);
      if (there > group.wanted.size() / 2 && nodes.size() < x.nodes.size())
        ++result[zone];
    }
  return result;
}

std::pair<uint64_t, uint64_t> awake_in(const node_status& x) {
  std::pair<uint64_t, uint64_t> result;
  for (auto& shard : x.shards) {
    result.first += shard.rooms;
    result.second += shard.inboxes;
  }
  return result;
}

} // namespace parley::admin
