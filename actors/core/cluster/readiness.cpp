#include "actors/core/cluster/readiness.hpp"

#include "schema/limits/cluster.hpp"

namespace parley::core {

namespace {

size_t leaderless_shards(const cluster_seen& x) {
  return x.leaderless.count() - x.leaderless[map_group.value];
}

std::string why_no_features(const cluster_seen& x) {
  return x.awaits_format && x.uptime < limits::ready_with_some_after
           ? "the nodes have not agreed on the disk format yet"
           : "";
}

} // namespace

std::string readiness::why_not(const cluster_seen& x) {
  auto serves_some =
    x.health.may_lead() && !x.health.is_cut_off && leaderless_shards(x) < shard_count;
  if (x.leaderless.none() || (x.uptime >= limits::ready_with_some_after && serves_some))
    started_ = true;
  return started_ && serves_some ? why_no_features(x) : why_not_all(x);
}

std::string readiness::why_not_all(const cluster_seen& x) {
  if (x.leaderless.none() && x.health.may_lead())
    return why_no_features(x);
  if (auto trouble = x.health.trouble(); !trouble.empty())
    return trouble;
  if (x.leaderless.none())
    return "the node has not compared its clock with a majority's yet";
  if (leaderless_shards(x) == 0)
    return "the cluster map has no leader";
  return "no leader for " + std::to_string(leaderless_shards(x)) + " of "
         + std::to_string(shard_count) + " shards";
}

} // namespace parley::core
