#include "tools/parleyctl/transfer/import/loose_time.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(loose_time_test)

using namespace parley;

namespace {

constexpr time_us nine_o_clock = 1'709'283'600'000'000; // 2024-03-01T09:00:00Z

void check_all(const nlohmann::json& spellings, time_us wanted) {
  for (auto& x : spellings)
    BOOST_TEST(ctl::transfer::read_loose_time(x).value_or(-1) == wanted, x.dump());
}

} // namespace

BOOST_AUTO_TEST_CASE(dates_mean_the_same_in_every_spelling) {
  check_all({"2024-03-01T09:00:00Z", "2024-03-01t09:00:00z", "2024-03-01T10:30:00+01:30",
             "2024-03-01T04:00:00-0500", "2024-03-01 09:00:00", "2024-03-01T09:00",
             " 2024-03-01 09:00:00 UTC ", "2024-03-01 10:00:00 +0100",
             "2024-03-01 10:00:00 +0100 CET", "20240301T090000Z"},
            nine_o_clock);
  check_all({"Fri, 01 Mar 2024 09:00:00 GMT", "1 mar 2024 10:00 +0100 (CET)",
             "Fri, 1 Mar 24 01:00:00 PST", "Fri,1 Mar 2024 09:00:00"},
            nine_o_clock);
  check_all({"2024-03-01", "20240301", "1 Mar 2024"}, nine_o_clock - 9 * 3'600'000'000);
}

BOOST_AUTO_TEST_CASE(the_size_of_a_number_tells_its_unit) {
  check_all({1709283600, "1709283600", 1709283600.0, 1709283600000, "1709283600000",
             1709283600000000, "1709283600000000000", "1.7092836e9"},
            nine_o_clock);
}

BOOST_AUTO_TEST_CASE(fractions_keep_their_microseconds) {
  check_all({"1709283600.000201", 1709283600.000201, 1709283600000.201, 1709283600000201999,
             "2024-03-01T09:00:00.000201999Z", "2024-03-01 09:00:00,000201"},
            nine_o_clock + 201);
}

BOOST_AUTO_TEST_CASE(what_would_need_a_guess_is_no_time) {
  check_all({"",
             " ",
             "yesterday",
             "03/01/2024",
             "01.03.2024",
             "2024-02-30",
             "2024-03-01T25:00:00Z",
             "2024-03-01 09:00:00 CET",
             "2024-03-01 09:00:00 PM",
             "1 Foo 2024",
             "1969-12-31",
             "nan",
             "inf",
             0,
             3600,
             -1709283600,
             20240301,
             1e300,
             true,
             nullptr},
            -1);
}

BOOST_AUTO_TEST_SUITE_END()
