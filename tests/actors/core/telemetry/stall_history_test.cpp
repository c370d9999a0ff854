#include "actors/core/telemetry/stall_history.hpp"
#include "schema/limits/stalls.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(stall_history_test)

using namespace std::chrono_literals;
using namespace parley;
using kind = core::stall::kind;

BOOST_AUTO_TEST_CASE(counts_all_and_lists_the_latest_newest_first) {
  core::stall_history x;
  for (time_us i = 1; i <= 250; ++i)
    x.add({.what = kind::sync, .ended_at = i}, 1s);
  BOOST_TEST(x.total(kind::sync) == 250u);
  BOOST_TEST(x.total(kind::step) == 0u);
  auto rows = x.describe().front().facts;
  BOOST_TEST(rows.size() == limits::stalls_kept);
  BOOST_TEST(std::get<fact::moment>(rows.front().value).at == 250);
}

BOOST_AUTO_TEST_CASE(logs_one_of_each_kind_in_a_second_and_counts_the_others) {
  core::stall_history x;
  BOOST_TEST(x.add({kind::sync}, 10s).value() == 0u);
  BOOST_TEST(!x.add({kind::sync}, 10s + 200ms));
  BOOST_TEST(x.add({kind::step}, 10s + 300ms).value() == 0u);
  BOOST_TEST(!x.add({kind::sync}, 10s + 999ms));
  BOOST_TEST(x.add({kind::sync}, 11s).value() == 2u);
  BOOST_TEST(x.add({kind::sync}, 12s).value() == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
