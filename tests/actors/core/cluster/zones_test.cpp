#include "actors/core/cluster/formats.hpp"
#include "actors/core/cluster/membership.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <map>

BOOST_AUTO_TEST_SUITE(zones_test)

using namespace parley;

namespace {

join_node node_in(char zone, uint16_t number) {
  return {{number}, {"host", number}, {zone}};
}

/// Each letter is the zone of a node.
cluster_map cluster_in(std::string_view zones, uint8_t replicas = 3) {
  std::vector<cluster_node> nodes;
  for (auto zone : zones) {
    auto x = node_in(zone, static_cast<uint16_t>(nodes.size() + 1));
    nodes.push_back({x.node, x.at, x.zone});
  }
  return core::found(std::move(nodes), replicas);
}

void change(cluster_map& map, const cluster_change& x) {
  BOOST_REQUIRE(core::apply(map, x).ok());
}

int most_in_one_zone(const cluster_map& map) {
  auto result = 0;
  for (auto& group : map.groups) {
    std::map<std::string, int> held;
    for (auto node : group)
      result = std::max(result, ++held[map.find(node)->zone]);
  }
  return result;
}

auto led_in(const cluster_map& map, std::string_view zone) {
  return std::ranges::count_if(map.groups, [&](auto& x) { return map.find(x[0])->zone == zone; });
}

} // namespace

BOOST_AUTO_TEST_CASE(none_of_three_zones_has_three_of_five_replicas) {
  auto map = cluster_in("abcabcabc", 5);
  BOOST_TEST(most_in_one_zone(map) == 2);
  change(map, node_in('a', 10));
  change(map, leave_node{{2}});
  BOOST_TEST(most_in_one_zone(map) == 2);
}

BOOST_AUTO_TEST_CASE(a_replacement_in_another_zone_gives_that_zone_no_majority) {
  auto map = cluster_in("abcabc");
  change(map, replace_node{{1}, node_in('b', 7)});
  BOOST_TEST(most_in_one_zone(map) == 1);
}

BOOST_AUTO_TEST_CASE(a_preference_among_three_zones_moves_only_leaders_until_it_is_cleared) {
  auto map = cluster_in("abcabcabc", 5);
  auto before = map.groups;
  change(map, prefer_zone{"b"});
  BOOST_TEST(led_in(map, "b") == 65);
  BOOST_TEST(std::ranges::equal(map.groups, before, std::ranges::is_permutation));
  BOOST_TEST((decode_cluster_map(encode(map).bytes()) == map));
  change(map, prefer_zone{});
  BOOST_TEST(led_in(map, "b") <= 24);
}

BOOST_AUTO_TEST_CASE(the_preferred_one_of_five_zones_leads_all_groups_after_every_change) {
  auto map = cluster_in("abcdeabcde");
  for (auto& x : std::vector<cluster_change>{prefer_zone{"a"}, node_in('b', 11), node_in('a', 12),
                                             leave_node{{1}}, replace_node{{6}, node_in('f', 13)},
                                             rebalance{}}) {
    change(map, x);
    BOOST_TEST(led_in(map, "a") == 65);
    BOOST_TEST(most_in_one_zone(map) == 1);
  }
}

BOOST_AUTO_TEST_CASE(a_zone_is_not_preferred_without_a_node_or_during_an_upgrade) {
  auto map = cluster_in("abc");
  BOOST_TEST(!core::apply(map, cluster_change{prefer_zone{"d"}}).ok());
  BOOST_TEST(!core::check_format(map, prefer_zone{"a"}, 11).ok());
  BOOST_TEST(core::check_format(map, prefer_zone{"a"}, 12).ok());
}

BOOST_AUTO_TEST_SUITE_END()
