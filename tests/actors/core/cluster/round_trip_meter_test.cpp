#include "actors/core/cluster/round_trip_meter.hpp"

#include "schema/limits/zones.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(round_trip_meter_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

/// The clocks differ by hours, and the stamps wrap during the first exchange.
struct two_meters {
  core::round_trip_meter here;
  core::round_trip_meter there;
  std::chrono::microseconds now{UINT32_MAX - 1000};

  int64_t measure(std::chrono::milliseconds each_way) {
    peer_frame out;
    here.stamp(out, now);
    there.take(out, (now += each_way) + 7h);
    peer_frame back;
    there.stamp(back, (now += 100ms) + 7h);
    here.take(back, now += each_way);
    return here.round_trip() / 1ms;
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(the_wait_for_the_next_frame_does_not_count, two_meters) {
  BOOST_TEST(measure(40ms) == 80);
}

BOOST_FIXTURE_TEST_CASE(a_longer_round_trip_counts_only_if_it_lasts, two_meters) {
  measure(15ms);
  now += limits::round_trip_period;
  BOOST_TEST(measure(900ms) == 30);
  BOOST_TEST(measure(40ms) == 30);
  now += limits::round_trip_period;
  BOOST_TEST(measure(900ms) == 80);
  BOOST_TEST(measure(1ms) == 2);
}

BOOST_FIXTURE_TEST_CASE(a_missing_or_impossible_echo_gives_no_sample, two_meters) {
  peer_frame x;
  here.take(x, 1s);
  x.echo = 5'000'000;
  here.take(x, 1s);
  BOOST_TEST(here.round_trip().count() == 0);
}

BOOST_AUTO_TEST_SUITE_END()
