#include "actors/core/cluster/cluster_health.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(cluster_health_test)

using namespace parley;
using namespace parley::core;
using namespace std::chrono_literals;

namespace {

constexpr time_us noon = 1'700'000'000'000'000;
constexpr link_state direct{.open = true, .direct = true};
constexpr link_state relayed{.open = true, .relayed = true};

time_us in_us(std::chrono::microseconds x) {
  return x.count();
}

cluster_map map_of(uint64_t nodes) {
  cluster_map result;
  for (uint64_t i = 1; i <= nodes; ++i)
    result.nodes.push_back({{i}, {"host", 1}, {}, 1, false});
  return result;
}

/// The view of node 1, whose clock shows noon.
struct view : cluster_health {
  explicit view(uint64_t nodes) : cluster_health({1}, map_of(nodes), 1h) {
    // nop
  }

  void reports(uint64_t node, link_state link, relay_route links) {
    set_link({node}, link);
    hear({node}, health_report{noon, std::move(links)}, 1h);
  }

  void has_clock(uint64_t node, time ahead) {
    set_link({node}, direct);
    hear({node}, health_report{noon + ahead.count()}, 1h);
  }

  health_verdict verdict(time later = {}) const {
    return judge(noon + later.count(), 1h + later);
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(a_detour_is_a_shortest_one_and_stays_while_it_works) {
  view x{5};
  x.reports(2, direct, {{1}, {3}});
  x.reports(3, relayed, {{2}, {5}});
  BOOST_TEST((x.detour({5}, {}) == relay_route{{2}, {3}}));
  x.reports(4, direct, {{1}, {5}});
  BOOST_TEST((x.detour({5}, {}) == relay_route{{4}}));
  BOOST_TEST((x.detour({5}, {{2}, {3}}) == relay_route{{2}, {3}}));
  x.reports(3, relayed, {{2}});
  BOOST_TEST((x.detour({5}, {{2}, {3}}) == relay_route{{4}}));
  x.set_link({4}, {});
  BOOST_TEST(x.detour({5}, {{4}}).empty());
}

BOOST_AUTO_TEST_CASE(a_node_is_cut_off_if_most_nodes_do_not_receive_its_frames) {
  view x{5};
  x.reports(2, direct, {});
  x.reports(3, {.open = true}, {});
  BOOST_TEST(x.verdict().is_cut_off);
  x.reports(3, relayed, {});
  BOOST_TEST(!x.verdict().is_cut_off);
}

BOOST_AUTO_TEST_CASE(every_node_shows_a_link_that_is_broken_between_two_others) {
  view x{4};
  x.reports(2, direct, {{1}});
  x.reports(3, direct, {{1}});
  auto all = x.describe(noon, 1h);
  BOOST_TEST(all.size() == 3u); // Node 4 is down, which is no broken link.
  BOOST_TEST(all[{1}].broken_links.empty());
  BOOST_TEST((all[{2}].broken_links == relay_route{{3}}));
}

BOOST_AUTO_TEST_CASE(a_clock_is_wrong_beyond_a_minute_from_the_majority) {
  for (auto ahead : {-3600s, -61s, -60s, 0s, 60s, 61s}) {
    view x{3};
    x.has_clock(2, ahead);
    x.has_clock(3, ahead);
    BOOST_TEST(x.verdict().has_wrong_clock == (abs(ahead) > 60s));
    BOOST_TEST(x.verdict().postponement == (ahead < -60s ? -in_us(ahead) : 0));
  }
}

BOOST_AUTO_TEST_CASE(a_minority_with_a_wrong_clock_postpones_nothing_at_the_others) {
  view x{3};
  x.has_clock(2, 1s);
  x.has_clock(3, -24h);
  x.set_link({2}, {}); // Its clock still counts.
  BOOST_TEST(x.verdict(10min).may_lead());
  BOOST_TEST(x.verdict(10min).postponement == 0);
}

BOOST_AUTO_TEST_CASE(a_node_that_starts_waits_for_clocks_and_then_goes_by_the_earliest) {
  view x{3};
  BOOST_TEST(!x.verdict().may_lead());
  BOOST_TEST(x.verdict().postponement == noon);
  BOOST_TEST(x.verdict(1min).may_lead());
  x.hear({2}, health_report{noon + in_us(1min - 24h)}, 1h + 1min);
  BOOST_TEST(!x.verdict(1min).may_lead()); // The third node may be about to speak.
  BOOST_TEST(x.verdict(2min).may_lead());
  BOOST_TEST(x.verdict(2min).postponement == in_us(24h));
}

BOOST_AUTO_TEST_CASE(beside_older_releases_a_node_leads_at_once) {
  view x{3};
  for (uint64_t node : {2, 3}) {
    x.set_link({node}, {.open = true});
    x.hear({node}, std::nullopt, 1h);
  }
  BOOST_TEST(x.verdict().may_lead());
  BOOST_TEST(!x.verdict().is_cut_off);
  BOOST_TEST(x.verdict().postponement == 0);
}

BOOST_AUTO_TEST_SUITE_END()
