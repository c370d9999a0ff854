#include <boost/test/unit_test.hpp>

#include "tools/swarm/course.hpp"

BOOST_AUTO_TEST_SUITE(course_test)

using namespace parley;
using namespace parley::swarm;

namespace {

struct run {
  tally counted;
  course uut{counted};
  double at = 0;

  /// A second in which so many messages came, each after `latency`.
  slice second(uint64_t messages, uint64_t latency = 1000, size_t online = 10) {
    counted.acked += messages;
    counted.delivered += messages;
    for (uint64_t i = 0; i < messages; ++i)
      counted.latency.record(latency);
    return uut.read(++at, counted, online);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, run)

BOOST_AUTO_TEST_CASE(a_reading_says_what_happened_in_the_last_second_alone) {
  second(1000, 90'000);
  ++counted.errors[ec::retry];
  auto last = second(10, 100);
  BOOST_TEST(last.from == 1);
  BOOST_TEST(last.to == 2);
  BOOST_TEST(last.per_second(last.acked) == 10);
  BOOST_TEST(last.errors == 1u);
  BOOST_TEST(last.latency.percentile(0.99) <= 102u);
}

BOOST_AUTO_TEST_CASE(what_was_counted_before_the_load_is_not_part_of_it) {
  counted.acked = 7;
  course later{counted};
  counted.acked = 9;
  BOOST_TEST(later.read(1, counted, 1).acked == 2u);
}

BOOST_AUTO_TEST_CASE(a_run_of_days_keeps_no_more_slices_than_one_of_minutes) {
  constexpr int days = 2;
  uint64_t all = 0;
  for (int i = 0; i < days * 24 * 3600; ++i, ++all)
    second(1);
  auto slices = uut.slices();
  BOOST_TEST(slices.size() <= course::most_slices);
  BOOST_TEST(slices.size() >= course::most_slices / 2);
  uint64_t found = 0;
  for (size_t i = 0; i < slices.size(); ++i) {
    found += slices[i].latency.count();
    BOOST_TEST(slices[i].from == (i == 0 ? 0 : slices[i - 1].to));
    if (i + 1 < slices.size())
      BOOST_TEST(slices[i].to - slices[i].from == slices[0].to);
  }
  BOOST_TEST(found == all);
}

BOOST_AUTO_TEST_CASE(a_slice_remembers_when_the_fewest_were_online) {
  for (size_t i = 0; i < 4 * course::most_slices; ++i)
    second(1, 1000, i == 1000 ? 3 : 10);
  size_t fewest = 10;
  for (auto& x : uut.slices())
    fewest = std::min(fewest, x.online);
  BOOST_TEST(fewest == 3u);
}

BOOST_AUTO_TEST_CASE(a_rest_that_is_short_joins_the_slice_before_it) {
  second(5);
  second(5);
  counted.acked += 1;
  uut.read(2.1, counted, 10);
  auto slices = uut.slices();
  BOOST_REQUIRE(slices.size() == 2u);
  BOOST_TEST(slices[1].to == 2.1);
  BOOST_TEST(slices[1].acked == 6u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
