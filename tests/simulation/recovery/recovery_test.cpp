#include "tests/simulation/recovery/recovery_world.hpp"
#include "tests/support/lives.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(recovery_test)

BOOST_AUTO_TEST_CASE(chains_of_disasters_lose_nothing_that_was_shipped) {
  parley::testing::run_lives<parley::simulation::recovery_world>(20);
}

BOOST_AUTO_TEST_SUITE_END()
