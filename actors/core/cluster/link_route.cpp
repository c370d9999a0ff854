#include "actors/core/cluster/link_route.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

bool link_route::choose(const relay_route& detour, time now) {
  auto is_relayed = !via_.empty();
  auto should_switch = !detour.empty() && is_direct_path_up(now) == is_relayed;
  auto delay = is_relayed ? limits::direct_again_after : limits::relay_after;
  switch_at_ = should_switch ? std::min(switch_at_, now + delay) : time::max();
  if (now >= switch_at_) {
    is_relayed = !is_relayed;
    switch_at_ = time::max();
  }
  auto next = is_relayed ? detour : relay_route{};
  return std::exchange(via_, next) != next;
}

/// A route that names a node twice would be a loop.
std::optional<node_id> next_hop(const peer_frame& x, node_id self) {
  if (x.to == self || std::ranges::count(x.via, self) != 1)
    return std::nullopt;
  auto next = std::ranges::find(x.via, self) + 1;
  return next == x.via.end() ? x.to : *next;
}

} // namespace parley::core
