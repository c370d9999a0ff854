#include "tests/simulation/node/node_life.hpp"

#include <boost/test/unit_test.hpp>

// Thousands of lives, with each kind of fault and with all.

using namespace parley::simulation;

namespace {

void live_with(faults what, uint64_t lives) {
  live_many(lives,
            [what](uint64_t seed, bool trace) { return node_life{seed, what}.live(150, trace); });
}

} // namespace

BOOST_AUTO_TEST_CASE(keeps_every_promise_when_nothing_breaks) {
  live_with({}, 250);
}

BOOST_AUTO_TEST_CASE(survives_lost_hand_overs) {
  live_with({.lose = 50}, 250);
}

BOOST_AUTO_TEST_CASE(survives_crashes_of_rooms_and_inboxes) {
  live_with({.crash_actor = 5}, 250);
}

BOOST_AUTO_TEST_CASE(survives_crashes_of_the_node) {
  live_with({.crash_node = 20}, 250);
}

BOOST_AUTO_TEST_CASE(survives_writes_that_fail) {
  live_with({.tear = 20}, 250);
}

BOOST_AUTO_TEST_CASE(survives_a_full_disk) {
  live_with({.fill = 20}, 250);
}

BOOST_AUTO_TEST_CASE(survives_everything_at_once) {
  live_with({.lose = 20, .crash_actor = 2, .crash_node = 10, .tear = 5, .fill = 10}, 500);
}
