#include <boost/test/unit_test.hpp>

#include "tools/swarm/histogram.hpp"

#include <cstdint>

BOOST_AUTO_TEST_SUITE(histogram_test)

using parley::swarm::histogram;

BOOST_AUTO_TEST_CASE(has_nothing_to_say_while_empty) {
  histogram uut;
  BOOST_TEST(uut.percentile(0.5) == 0u);
  BOOST_TEST(uut.max() == 0u);
}

BOOST_AUTO_TEST_CASE(is_exact_for_small_values) {
  histogram uut;
  for (uint64_t i = 1; i <= 100; ++i)
    uut.record(i);
  BOOST_TEST(uut.percentile(0.5) == 50u);
  BOOST_TEST(uut.percentile(0.99) == 99u);
  BOOST_TEST(uut.percentile(1) == 100u);
}

BOOST_AUTO_TEST_CASE(is_right_to_two_percent_for_large_values) {
  for (uint64_t x : {1000u, 12345u, 999'999u, 60'000'000u}) {
    histogram uut;
    uut.record(x);
    uut.record(x * 100);
    auto found = uut.percentile(0.5);
    BOOST_TEST(found >= x);
    BOOST_TEST(found <= x + x / 50);
  }
}

BOOST_AUTO_TEST_CASE(never_says_more_than_the_maximum) {
  histogram uut;
  uut.record(1'000'001);
  BOOST_TEST(uut.percentile(0.999) == 1'000'001u);
}

BOOST_AUTO_TEST_CASE(takes_any_value) {
  histogram uut;
  uut.record(0);
  uut.record(UINT64_MAX);
  BOOST_TEST(uut.count() == 2u);
  BOOST_TEST(uut.max() == UINT64_MAX);
  BOOST_TEST(uut.percentile(1) == UINT64_MAX);
}

BOOST_AUTO_TEST_CASE(knows_what_came_since_an_earlier_state) {
  histogram uut;
  uut.record(1'000'000);
  auto before = uut;
  uut.record(10);
  uut.record(2000);
  auto since = uut.since(before);
  BOOST_TEST(since.count() == 2u);
  BOOST_TEST(since.percentile(0.5) == 10u);
  BOOST_TEST(since.max() >= 2000u);
  BOOST_TEST(since.max() <= 2040u);
  BOOST_TEST(uut.since(uut).max() == 0u);
}

BOOST_AUTO_TEST_CASE(draws_eight_bars_to_a_doubling) {
  histogram uut;
  for (uint64_t i = 0; i < 4096; ++i)
    uut.record(i);
  auto bars = uut.bars();
  uint64_t next = 0;
  for (auto& x : bars) {
    BOOST_TEST(x.lowest == next);
    BOOST_TEST(x.count == x.highest - x.lowest + 1);
    next = x.highest + 1;
  }
  BOOST_TEST(next == 4096u);
  BOOST_TEST(bars.size() == 8u + 9 * 8); // 0 to 7, then 8 to 15 and so on.
}

BOOST_AUTO_TEST_CASE(draws_no_empty_bars) {
  histogram uut;
  BOOST_TEST(uut.bars().empty());
  uut.record(1);
  uut.record(UINT64_MAX);
  auto bars = uut.bars();
  BOOST_REQUIRE(bars.size() == 2u);
  BOOST_TEST(bars[1].highest == UINT64_MAX);
}

BOOST_AUTO_TEST_SUITE_END()
