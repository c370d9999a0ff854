#include "node/readiness.hpp"

#include "schema/limits/cluster.hpp"

namespace parley {

namespace {

size_t leaderless_shards(const leaders_seen& x) {
  return x.leaderless.count() - x.leaderless[map_group.value];
}

} // namespace

std::string readiness::why_not(const leaders_seen& x) {
  auto lacking = leaderless_shards(x);
  if (x.leaderless.none()
      || (x.uptime >= limits::ready_with_most_after && 2 * lacking < shard_count))
    started_ = true;
  return started_ && x.reaches_others && 2 * lacking <= shard_count ? "" : why_not_all(x);
}

std::string readiness::why_not_all(const leaders_seen& x) {
  if (x.leaderless.none())
    return {};
  if (!x.reaches_others)
    return "the node is cut off: it reaches no other node";
  if (leaderless_shards(x) == 0)
    return "the cluster map has no leader";
  return "no leader for " + std::to_string(leaderless_shards(x)) + " of "
         + std::to_string(shard_count) + " shards";
}

} // namespace parley
