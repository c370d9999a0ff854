#include "actors/io/admission_queue.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(admission_queue_suite)

using namespace std::chrono_literals;
using queue = parley::admission_queue<int>;

BOOST_AUTO_TEST_CASE(serves_the_newest_first_only_while_one_has_waited_for_a_second) {
  queue x;
  queue::time start{};
  for (int i = 0; i < 5; ++i)
    x.push(i, start + i * 400ms);
  BOOST_TEST(x.take_next(start + 900ms) == 0);
  BOOST_TEST(x.take_next(start + 1700ms) == 4);
  BOOST_TEST(x.take_oldest() == 1);
  BOOST_TEST(x.take_next(start + 1700ms) == 2);
  BOOST_TEST(x.take_next(start + 1h) == 3);
  BOOST_TEST(!x.is_overloaded(start + 1h));
}

BOOST_AUTO_TEST_SUITE_END()
