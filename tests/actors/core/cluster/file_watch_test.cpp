#include "actors/core/cluster/file_watch.hpp"

#include "actors/core/cluster/membership.hpp"
#include "schema/limits/files.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(file_watch_test)

using namespace parley;

namespace {

/// Node 4 replaces node 3. Nodes 1 and 2 have all their files.
struct replacement {
  cluster_map map = core::found({{{1}, {"a", 1}, {}}, {{2}, {"b", 1}, {}}, {{3}, {"c", 1}, {}}}, 3);
  core::file_watch watch;
  shard_set all = shard_set{}.set();

  replacement() {
    BOOST_REQUIRE(core::apply(map, cluster_change{replace_node{{3}, {{4}, {"d", 1}, {}}}}).ok());
    watch.hear({1}, file_report{all, map.epoch});
    watch.hear({2}, file_report{all, map.epoch});
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(every_staying_node_must_have_checked_under_this_map, replacement) {
  BOOST_TEST(!watch.all_have_files(map));
  watch.hear({4}, file_report{all, map.epoch - 1});
  BOOST_TEST(!watch.all_have_files(map));
  watch.hear({4}, file_report{shard_set{all}.reset(7), map.epoch});
  BOOST_TEST(!watch.all_have_files(map));
  BOOST_TEST(watch.moving(map) == shard_set{}.set(7));
  watch.hear({4}, file_report{all, map.epoch, {{{7}, 0, 1}}}); // One file is lost.
  BOOST_TEST(watch.all_have_files(map));
  BOOST_TEST(watch.moving(map).none());
}

BOOST_FIXTURE_TEST_CASE(a_node_of_an_earlier_build_is_not_waited_for, replacement) {
  watch.hear({4}, std::nullopt);
  BOOST_TEST(watch.all_have_files(map));
}

BOOST_FIXTURE_TEST_CASE(only_a_leaving_node_that_stays_away_is_gone, replacement) {
  core::file_watch::time wait = limits::leaving_node_gone_after;
  BOOST_TEST(watch.gone(map, {}, {}).empty());
  BOOST_TEST(watch.gone(map, {{3}}, wait).empty());
  BOOST_TEST(watch.gone(map, {}, 2 * wait).empty());
  BOOST_TEST((watch.gone(map, {}, 3 * wait) == std::set{node_id{3}}));
}

BOOST_AUTO_TEST_SUITE_END()
