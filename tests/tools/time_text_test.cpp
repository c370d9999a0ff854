#include "tools/parley/time_text.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <ctime>

BOOST_AUTO_TEST_SUITE(time_text_test)

using namespace parley;
using chat::parse_time;

namespace {

constexpr time_us second = 1'000'000;

struct in_berlin {
  in_berlin() {
    ::setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
    ::tzset();
  }

  ~in_berlin() {
    ::unsetenv("TZ");
    ::tzset();
  }

  static time_us length_of(const std::string& text) {
    auto x = parse_time(text);
    BOOST_REQUIRE(x);
    return (x->last + 1 - x->first) / second;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, in_berlin)

BOOST_AUTO_TEST_CASE(a_day_a_minute_and_a_second_last_as_long_as_they_do) {
  BOOST_TEST(parse_time("2026-11-30")->first == 1795993200 * second);
  BOOST_TEST(parse_time("2026-11-30 14:05:30")->first == (1795993200 + 50730) * second);
  BOOST_TEST(length_of("2026-12-31") == 24 * 3600);
  BOOST_TEST(length_of("2026-03-29") == 23 * 3600);
  BOOST_TEST(length_of("2026-10-25") == 25 * 3600);
  BOOST_TEST(length_of("2026-12-31 14:05") == 60);
  BOOST_TEST(length_of("2026-12-31 14:05:59") == 1);
}

BOOST_AUTO_TEST_CASE(what_is_in_no_calendar_is_refused) {
  for (auto text : {"2026-02-29", "2026-02-31", "2026-13-01", "2026-11-30 25:00", "tomorrow", "",
                    "2026-11-30 14:05 x"})
    BOOST_TEST(!parse_time(text).has_value());
  BOOST_TEST(parse_time("2028-02-29").has_value());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
