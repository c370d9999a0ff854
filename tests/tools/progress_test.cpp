#include <boost/test/unit_test.hpp>

#include "tools/swarm/progress.hpp"

BOOST_AUTO_TEST_SUITE(progress_test)

using namespace parley;
using namespace parley::swarm;

namespace {

struct second {
  tally counted;
  slice last;

  second() {
    counted.sent = 5000;
    counted.acked = 4990;
    counted.errors[ec::retry] = 3;
    counted.latency.record(250'000);
    last = {11, 12, 2000, 1999, 0, 100, {}};
    last.latency.record(7420);
  }

  std::string line(size_t columns) const {
    return line_of("load", last, counted, 0, columns);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, second)

BOOST_AUTO_TEST_CASE(a_line_has_the_last_second_and_the_whole_run) {
  BOOST_TEST(line(200)
             == "12 s load  100 online  2000 acked/s  1999 delivered/s  p50 7.42 p99 7.42 ms"
                "  (in all p50 250 p99 250 ms)  10 in flight  3 errors  0 faults");
}

BOOST_AUTO_TEST_CASE(a_second_without_deliveries_has_no_percentiles) {
  last.latency = {};
  BOOST_TEST(line(200).find("p50 - p99 - ms") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_line_never_wraps) {
  for (size_t columns = 1; columns < 200; ++columns)
    BOOST_TEST(line(columns).size() < columns);
}

BOOST_AUTO_TEST_CASE(rates_percentiles_and_errors_fit_into_eighty_columns) {
  last.acked = 99'999;
  auto x = line(80);
  for (auto what : {"99999 acked/s", "p99 7.42 ms", "3 errors", "0 faults"})
    BOOST_TEST(x.find(what) != std::string::npos, x);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
