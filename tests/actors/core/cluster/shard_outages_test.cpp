#include "actors/core/cluster/shard_outages.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(shard_outages_test)

using parley::core::shard_outages;
using std::chrono::seconds;

BOOST_AUTO_TEST_CASE(short_elections_do_not_add_up_to_an_outage) {
  shard_outages outages;
  for (int second = 0; second < 60; ++second)
    BOOST_TEST(!outages.update(second % 5 == 0 ? 0b0 : 0b1, seconds{second}));
  BOOST_TEST(outages.down() == "");
}

BOOST_AUTO_TEST_CASE(each_change_is_reported_once) {
  shard_outages outages;
  BOOST_TEST(!outages.update(0b1010, seconds{100}));
  BOOST_TEST(!outages.update(0b1011, seconds{109}));
  BOOST_TEST(outages.update(0b1011, seconds{110}));
  BOOST_TEST(outages.down() == "1,3");
  BOOST_TEST(!outages.update(0b1011, seconds{111}));
  BOOST_TEST(outages.update(0b1000, seconds{112}));
  BOOST_TEST(outages.down() == "3");
  BOOST_TEST(outages.update(0b0, seconds{113}));
  BOOST_TEST(outages.down() == "");
}

BOOST_AUTO_TEST_SUITE_END()
