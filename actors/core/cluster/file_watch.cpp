#include "actors/core/cluster/file_watch.hpp"

#include "schema/limits/files.hpp"

#include <utility>

namespace parley::core {

void file_watch::hear(node_id from, std::optional<file_report> x) {
  reports_[from] = std::move(x);
}

void file_watch::forget(node_id x) {
  reports_.erase(x);
  away_since_.erase(x);
}

std::map<node_id, file_report> file_watch::reports() const {
  std::map<node_id, file_report> result;
  for (auto& [node, report] : reports_)
    if (report)
      result.emplace(node, *report);
  return result;
}

bool file_watch::all_have_files(const cluster_map& map) const {
  for (size_t shard = 0; shard < shard_count; ++shard)
    for (auto node : map.groups[shard]) {
      auto at = reports_.find(node);
      if (at == reports_.end()
          || (at->second && (at->second->epoch < map.epoch || !at->second->complete[shard])))
        return false;
    }
  return true;
}

shard_set file_watch::moving(const cluster_map& map) const {
  shard_set result;
  for (size_t shard = 0; shard < shard_count; ++shard)
    for (auto node : map.groups[shard])
      if (auto at = reports_.find(node); at != reports_.end() && at->second)
        result[shard] = result[shard] || !at->second->complete[shard];
  return result;
}

std::set<node_id> file_watch::gone(const cluster_map& map, const std::set<node_id>& linked,
                                   time now) {
  std::set<node_id> result{map.removed.begin(), map.removed.end()};
  for (auto& node : map.nodes) {
    if (linked.contains(node.id)) {
      away_since_.erase(node.id);
      continue;
    }
    auto since = away_since_.try_emplace(node.id, now).first->second;
    if (node.leaving && now >= since + limits::leaving_node_gone_after)
      result.insert(node.id);
  }
  return result;
}

} // namespace parley::core
