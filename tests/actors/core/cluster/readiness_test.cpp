#include "actors/core/cluster/readiness.hpp"

#include "schema/limits/cluster.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(readiness_test)

using namespace parley;
using namespace parley::core;

namespace {

cluster_seen without(size_t shards, std::chrono::seconds uptime = {}) {
  return {shards == shard_count ? UINT64_MAX : (uint64_t{1} << shards) - 1, {}, uptime};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_node_that_starts_waits_some_time_for_all_leaders) {
  readiness node;
  BOOST_TEST(node.why_not(without(9)) == "no leader for 9 of 64 shards");
  BOOST_TEST(node.why_not(without(64, limits::ready_with_some_after)) != "");
  BOOST_TEST(node.why_not(without(40, limits::ready_with_some_after)) == "");
}

BOOST_AUTO_TEST_CASE(a_node_that_starts_waits_some_time_for_the_format) {
  readiness node;
  auto seen = without(0);
  seen.awaits_format = true;
  BOOST_TEST(node.why_not(seen) == "the nodes have not agreed on the disk format yet");
  BOOST_TEST(readiness::why_not_all(seen) != "");
  seen.uptime = limits::ready_with_some_after;
  BOOST_TEST(node.why_not(seen) == "");
}

BOOST_AUTO_TEST_CASE(an_outage_of_some_shards_leaves_a_node_ready) {
  readiness node;
  BOOST_TEST(node.why_not(without(0)) == "");
  BOOST_TEST(node.why_not(without(63)) == "");
  BOOST_TEST(node.why_not(without(64)) == "no leader for 64 of 64 shards");
  BOOST_TEST(node.why_not(without(1)) == "");
  BOOST_TEST(readiness::why_not_all(without(1)) == "no leader for 1 of 64 shards");
}

BOOST_AUTO_TEST_CASE(a_node_that_is_cut_off_is_ready_only_while_all_shards_have_leaders) {
  readiness node;
  auto seen = without(0);
  seen.health.is_cut_off = true;
  BOOST_TEST(node.why_not(seen) == ""); // As the first node of a cluster that will grow.
  seen.leaderless.set(0);
  BOOST_TEST(node.why_not(seen) == "the node is cut off: it reaches fewer than half of the nodes");
}

BOOST_AUTO_TEST_CASE(a_node_is_not_ready_with_a_wrong_or_unchecked_clock) {
  readiness node;
  auto seen = without(0);
  seen.health = {.is_comparing_clocks = true};
  BOOST_TEST(node.why_not(seen) != "");
  seen.health = {.has_wrong_clock = true, .clock_skew = -90'000'000};
  BOOST_TEST(node.why_not(seen) == "the node's clock is 90 s behind the majority's");
  BOOST_TEST(readiness::why_not_all(seen) != "");
}

BOOST_AUTO_TEST_SUITE_END()
