#include "actors/threads/deferred_wakeup.hpp"

#include <boost/test/unit_test.hpp>

BOOST_FIXTURE_TEST_SUITE(deferred_wakeup_suite, parley::deferred_wakeup)

BOOST_AUTO_TEST_CASE(exactly_one_later_sender_wakes_the_actor) {
  for (int round = 0; round < 2; ++round) {
    BOOST_TEST(try_defer(version()));
    BOOST_TEST(claim());
    BOOST_TEST(!claim());
  }
}

BOOST_AUTO_TEST_CASE(a_sender_that_was_overtaken_cannot_defer) {
  auto before_push = version();
  BOOST_TEST(!claim());
  BOOST_TEST(!try_defer(before_push));
  BOOST_TEST(!claim());
}

BOOST_AUTO_TEST_SUITE_END()
