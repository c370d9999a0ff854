#include "actors/threads/held_wakeups.hpp"

#include <boost/test/unit_test.hpp>

#include <thread>

BOOST_AUTO_TEST_SUITE(held_wakeups_suite)

using parley::held_wakeups;

void wake(int& sleeper) {
  held_wakeups::wake(&sleeper, [&sleeper] { ++sleeper; });
}

BOOST_AUTO_TEST_CASE(wakes_each_sleeper_once_at_its_end_and_then_at_once) {
  int first = 0;
  int second = 0;
  {
    held_wakeups held;
    wake(first);
    wake(second);
    wake(first);
    BOOST_TEST(first + second == 0);
  }
  BOOST_TEST(first == 1);
  BOOST_TEST(second == 1);
  wake(first);
  BOOST_TEST(first == 2);
}

BOOST_AUTO_TEST_CASE(leaves_nothing_behind_at_a_release_and_then_holds_again) {
  int sleeper = 0;
  held_wakeups held;
  held_wakeups::wake(&held, [&sleeper] { wake(sleeper); });
  held.release();
  BOOST_TEST(sleeper == 1);
  wake(sleeper);
  BOOST_TEST(sleeper == 1);
}

BOOST_AUTO_TEST_CASE(holds_back_nothing_of_other_threads) {
  int sleeper = 0;
  held_wakeups held;
  std::thread{[&sleeper] { wake(sleeper); }}.join();
  BOOST_TEST(sleeper == 1);
}

BOOST_AUTO_TEST_SUITE_END()
