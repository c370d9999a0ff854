#include "actors/core/room/timeline/live_flow.hpp"
#include "schema/limits/growing.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(live_flow_test)

using namespace parley;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_CASE(many_listeners_use_up_the_budget_and_time_gives_it_back) {
  core::live_flow flow;
  std::chrono::microseconds now = 1h;
  constexpr size_t listeners = limits::live_deliveries / 10; // Ten messages a second.
  size_t told = 0;
  for (auto end = now + 10s; now < end; now += 10ms)
    told += flow.take(listeners, now);
  BOOST_TEST(told >= 100u);
  BOOST_TEST(told <= 100u + 10 * std::chrono::duration<double>(limits::live_ahead).count() + 1);
}

BOOST_AUTO_TEST_CASE(what_is_dropped_is_counted_and_told_once) {
  core::live_flow flow;
  std::chrono::microseconds now = 1h;
  BOOST_TEST((flow.deadline() == never));
  uint64_t dropped = 0;
  for (int i = 0; i < 100; ++i)
    dropped += !flow.take(limits::live_deliveries, now);
  BOOST_TEST(dropped > 0u);
  BOOST_TEST((flow.deadline() == now + limits::live_dropped_after));
  BOOST_TEST(flow.take_dropped() == dropped);
  BOOST_TEST(flow.take_dropped() == 0u);
  BOOST_TEST((flow.deadline() == never));
}

BOOST_AUTO_TEST_SUITE_END()
