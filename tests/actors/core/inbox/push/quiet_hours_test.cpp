#include "actors/core/inbox/push/quiet_hours.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(quiet_hours_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

time_us utc(std::chrono::year_month_day day, std::chrono::minutes time) {
  return std::chrono::microseconds{std::chrono::sys_days{day}.time_since_epoch() + time}.count();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_night_follows_the_summer_time_of_its_zone) {
  const record::quiet_hours night{"22:00", "07:00", "Europe/Berlin"};
  for (auto [day, ahead] : {std::pair{2026y / 1 / 15, 1h}, {2026y / 7 / 15, 2h}}) {
    BOOST_TEST(!core::is_quiet(night, utc(day, 22h - ahead - 1min)));
    BOOST_TEST(core::is_quiet(night, utc(day, 22h - ahead)));
    BOOST_TEST(core::is_quiet(night, utc(day, 7h - ahead - 1min)));
    BOOST_TEST(!core::is_quiet(night, utc(day, 7h - ahead)));
  }
}

BOOST_AUTO_TEST_CASE(hours_within_a_day_and_none_at_all) {
  const record::quiet_hours nap{"13:00", "14:30", "America/St_Johns"};
  BOOST_TEST(core::is_quiet(nap, utc(2026y / 1 / 15, 17h + 59min)));
  BOOST_TEST(!core::is_quiet(nap, utc(2026y / 1 / 15, 18h)));
  BOOST_TEST(!core::is_quiet({}, utc(2026y / 1 / 15, 0h)));
}

BOOST_AUTO_TEST_CASE(wrong_times_and_zones_are_refused) {
  BOOST_TEST((core::check_quiet_hours({}) == ec::none));
  BOOST_TEST((core::check_quiet_hours({"23:59", "00:00", "UTC"}) == ec::none));
  for (const auto* time : {"", "7:00", "24:00", "07:60", "07-00", "0a:00", "22:00"})
    BOOST_TEST((core::check_quiet_hours({"22:00", time, "UTC"}) == ec::malformed), time);
  for (const auto* zone : {"", "Berlin", "Etc/Unknown", "\xff"})
    BOOST_TEST((core::check_quiet_hours({"22:00", "07:00", zone}) == ec::malformed), zone);
}

BOOST_AUTO_TEST_SUITE_END()
