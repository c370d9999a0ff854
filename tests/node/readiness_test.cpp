#include "node/readiness.hpp"

#include "schema/limits/cluster.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(readiness_test)

using namespace parley;

namespace {

leaders_seen without(size_t shards, std::chrono::seconds uptime = {}) {
  return {(uint64_t{1} << shards) - 1, true, uptime};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_node_that_starts_waits_some_time_for_all_leaders) {
  readiness node;
  BOOST_TEST(node.why_not(without(9)) == "no leader for 9 of 64 shards");
  BOOST_TEST(node.why_not(without(32, limits::ready_with_most_after)) != "");
  BOOST_TEST(node.why_not(without(31, limits::ready_with_most_after)) == "");
}

BOOST_AUTO_TEST_CASE(a_node_that_was_ready_stays_so_until_most_shards_lack_a_leader) {
  readiness node;
  BOOST_TEST(node.why_not(without(0)) == "");
  BOOST_TEST(node.why_not(without(32)) == "");
  BOOST_TEST(node.why_not(without(33)) == "no leader for 33 of 64 shards");
  BOOST_TEST(node.why_not(without(1)) == "");
  BOOST_TEST(readiness::why_not_all(without(1)) == "no leader for 1 of 64 shards");
}

BOOST_AUTO_TEST_CASE(a_node_without_others_is_ready_only_while_all_shards_have_leaders) {
  readiness node;
  auto seen = without(0);
  seen.reaches_others = false;
  BOOST_TEST(node.why_not(seen) == ""); // As the first node of a cluster that will grow.
  seen.leaderless.set(0);
  BOOST_TEST(node.why_not(seen) == "the node is cut off: it reaches no other node");
}

BOOST_AUTO_TEST_SUITE_END()
