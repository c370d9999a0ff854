#include "actors/core/cluster/cluster_health.hpp"

#include "schema/limits/cluster.hpp"

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <utility>

namespace parley::core {

namespace {

bool clocks_agree(time_us a, time_us b) {
  return std::abs(a - b) <= std::chrono::microseconds{limits::clock_tolerance}.count();
}

/// If a majority's clocks agree, the median of the known ones is among them.
time_us median_of(const std::vector<time_us>& sorted) {
  return sorted[(sorted.size() - 1) / 2];
}

} // namespace

std::string health_verdict::trouble() const {
  if (has_wrong_clock)
    return "the node's clock is " + std::to_string((std::abs(clock_skew) + 500'000) / 1'000'000)
           + (clock_skew > 0 ? " s ahead of" : " s behind") + " the majority's";
  return is_cut_off ? "the node is cut off: it reaches fewer than half of the nodes" : "";
}

/// A link can be open although the other side receives nothing. Only an older node cannot say so.
bool cluster_health::other_node::is_reachable() const noexcept {
  return link.open && (link.direct || link.relayed || (has_spoken && !report));
}

time_us cluster_health::other_node::clock_at(time now) const noexcept {
  constexpr time_us latest = time_us{1} << 60; // No sum or difference overflows.
  return std::clamp<time_us>(report->clock, -latest, latest) + (now - heard_at).count();
}

cluster_health::cluster_health(node_id self, const cluster_map& map, time now)
    : self_(self), compare_until_(now + limits::clocks_compared_within) {
  assign(map);
}

void cluster_health::assign(const cluster_map& map) {
  std::erase_if(others_, [&map](auto& x) { return map.find(x.first) == nullptr; });
  for (auto& x : map.nodes)
    if (x.id != self_)
      others_.try_emplace(x.id);
}

void cluster_health::set_link(node_id to, link_state x) {
  if (auto at = others_.find(to); at != others_.end())
    at->second.link = x;
}

void cluster_health::hear(node_id from, std::optional<health_report> x, time now) {
  auto at = others_.find(from);
  if (at == others_.end())
    return;
  // A node that started alone has had no chance to compare.
  if (std::ranges::none_of(others_, [](auto& y) { return y.second.has_spoken; }))
    compare_until_ = now + limits::clocks_compared_within;
  at->second = {at->second.link, true, std::move(x), now};
}

health_report cluster_health::own_report(time_us wall) const {
  return {wall, direct_links_of(self_), is_ready_, trouble_};
}

// -- links ----------------------------------------------------------------------------------

std::vector<node_id> cluster_health::direct_links_of(node_id x) const {
  std::vector<node_id> result;
  if (x == self_) {
    for (auto& [id, other] : others_)
      if (other.link.direct)
        result.push_back(id);
  } else if (auto at = others_.find(x);
             at != others_.end() && at->second.is_reachable() && at->second.report) {
    result = at->second.report->links;
  }
  return result;
}

bool cluster_health::has_direct_link(node_id from, node_id to) const {
  return std::ranges::count(direct_links_of(from), to) != 0;
}

relay_route cluster_health::detour(node_id to, const relay_route& current) const {
  auto is_broken = [this](node_id a, node_id b) { return !has_direct_link(a, b); };
  if (!current.empty() && has_direct_link(self_, current.front())
      && std::ranges::adjacent_find(current, is_broken) == current.end()
      && has_direct_link(current.back(), to))
    return current;
  std::map<node_id, relay_route> routes{{self_, {}}}; // Each includes the node that it leads to.
  for (std::deque queue{self_}; !queue.empty(); queue.pop_front()) {
    auto from = queue.front();
    for (auto next : direct_links_of(from)) {
      if (next == to && from != self_)
        return routes[from];
      if (next != to && routes.try_emplace(next, routes[from]).second) {
        routes[next].push_back(next);
        queue.push_back(next);
      }
    }
  }
  return {};
}

// -- clocks ---------------------------------------------------------------------------------

std::vector<time_us> cluster_health::sorted_clocks(time_us wall, time now) const {
  std::vector result{wall};
  for (auto& [id, x] : others_)
    if (x.report)
      result.push_back(x.clock_at(now));
  std::ranges::sort(result);
  return result;
}

health_verdict cluster_health::judge(time_us wall, time now) const {
  auto nodes = std::ssize(others_) + 1;
  auto reached =
    1 + std::ranges::count_if(others_, [](auto& x) { return x.second.is_reachable(); });
  auto clocks = sorted_clocks(wall, now);
  auto median = median_of(clocks);
  auto has_majority =
    2 * std::ranges::count_if(clocks, [median](auto x) { return clocks_agree(x, median); }) > nodes;
  auto have_all_spoken = std::ranges::all_of(others_, [](auto& x) { return x.second.has_spoken; });

  health_verdict result;
  result.is_cut_off = 2 * reached < nodes;
  result.is_comparing_clocks = !has_majority && !have_all_spoken && now < compare_until_;
  result.has_wrong_clock = has_majority && !clocks_agree(wall, median);
  result.clock_skew = wall - median;
  auto earliest = has_majority ? median : result.is_comparing_clocks ? 0 : clocks.front();
  if (!clocks_agree(wall, earliest))
    result.postponement = std::max<time_us>(wall - earliest, 0);
  return result;
}

std::map<node_id, admin::cluster_status::node_health> cluster_health::describe(time_us wall,
                                                                               time now) const {
  auto median = median_of(sorted_clocks(wall, now));
  std::map<node_id, admin::cluster_status::node_health> result;
  result[self_] = {is_ready_, trouble_, wall - median};
  for (auto& [id, x] : others_)
    if (x.is_reachable() && x.report)
      result[id] = {x.report->ready, x.report->trouble, x.clock_at(now) - median};
  // One end is enough for a link to count as up, because reports arrive at different times.
  for (auto& [a, health] : result)
    for (auto& [b, unused] : result)
      if (a != b && !has_direct_link(a, b) && !has_direct_link(b, a))
        health.broken_links.push_back(b);
  return result;
}

} // namespace parley::core
