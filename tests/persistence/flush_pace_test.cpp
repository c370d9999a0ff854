#include "persistence/flush_pace.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(flush_pace_test)

using namespace std::chrono_literals;

/// It writes 1 MB in a millisecond.
struct fast_disk {
  parley::flush_pace pace;
  parley::flush_pace::time now = 1h;

  int64_t ms_to_flush(int mb) {
    auto began = now;
    for (int i = 0; i < mb * 50; ++i)
      now += pace.pause_before(20'000, now) + 20us;
    return (now - began) / 1ms;
  }
};

BOOST_FIXTURE_TEST_CASE(only_time_without_flushes_is_spent_on_pauses, fast_disk) {
  BOOST_TEST(ms_to_flush(64) == 64);
  now += 1h;
  BOOST_TEST(ms_to_flush(64) / 100 == 5);
  BOOST_TEST(ms_to_flush(1000) < 1600);
  BOOST_TEST(ms_to_flush(64) == 64);
}

BOOST_AUTO_TEST_SUITE_END()
