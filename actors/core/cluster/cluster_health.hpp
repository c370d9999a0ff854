#pragma once

#include "actors/core/cluster/link_route.hpp"
#include "schema/admin.hpp"
#include "schema/peer/cluster_map.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace parley::core {

/// What follows for a node from the links and clocks of its cluster.
struct health_verdict {
  /// It reaches fewer than half of the nodes, itself included.
  bool is_cut_off = false;

  /// It has just started, and does not know enough clocks yet.
  bool is_comparing_clocks = false;

  /// A majority's clocks agree, and this node's does not.
  bool has_wrong_clock = false;

  /// How far its clock is ahead of the median of the known ones.
  time_us clock_skew = 0;

  /// How far its clock may be ahead of the right one (moment::postponed).
  time_us postponement = 0;

  /// Returns true if the node may start rooms and inboxes.
  bool may_lead() const noexcept {
    return !is_comparing_clocks && !has_wrong_clock;
  }

  /// Returns why the node cannot serve clients, or an empty text.
  std::string trouble() const;
};

/// One node's view of the health of its cluster: its own links, and the report that each other node
/// sends every second (docs/decisions/0112-one-view-of-health.md).
class cluster_health {
public:
  using time = std::chrono::microseconds;

  /// `now` is always the steady time, and `wall` the wall clock at that moment.
  cluster_health(node_id self, const cluster_map& map, time now);

  void assign(const cluster_map& map);
  void set_link(node_id to, link_state x);

  /// A node of a release before 0.6.0 has no report.
  void hear(node_id from, std::optional<health_report> x, time now);

  /// These two are about this node.
  void set_ready(bool yes) noexcept {
    is_ready_ = yes;
  }

  void set_trouble(std::string x) noexcept {
    trouble_ = std::move(x);
  }

  health_report own_report(time_us wall) const;

  /// Returns a route to `to` that avoids the direct path: `current` while that works, otherwise a
  /// shortest one. It is empty if there is none.
  relay_route detour(node_id to, const relay_route& current) const;

  health_verdict judge(time_us wall, time now) const;

  /// Returns the health of this node, and of each other one that is reachable and reports it.
  std::map<node_id, admin::cluster_status::node_health> describe(time_us wall, time now) const;

private:
  struct other_node {
    link_state link;
    bool has_spoken = false;
    std::optional<health_report> report; ///< It is kept while the node is away.
    time heard_at{};

    bool is_reachable() const noexcept;
    time_us clock_at(time now) const noexcept;
  };

  std::vector<node_id> direct_links_of(node_id x) const;
  bool has_direct_link(node_id from, node_id to) const;
  std::vector<time_us> sorted_clocks(time_us wall, time now) const;

  node_id self_;
  bool is_ready_ = false;
  std::string trouble_;
  std::map<node_id, other_node> others_;
  time compare_until_{};
};

} // namespace parley::core
