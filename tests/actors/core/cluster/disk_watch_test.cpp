#include "actors/core/cluster/disk_watch.hpp"

#include "schema/limits/disk.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(disk_watch_test)

using namespace parley;
using namespace parley::core;
using namespace std::chrono_literals;

namespace {

/// Returns the trouble after so many equal looks.
std::string after(disk_watch& watch, unsigned seconds, const disk_look& x) {
  std::string result;
  for (unsigned i = 0; i < seconds; ++i)
    result = watch.look(x);
  return result;
}

const disk_look slow{.longest_write = limits::slow_write};
const disk_look quick{.longest_write = 1ms};

} // namespace

BOOST_AUTO_TEST_CASE(stalls_with_quick_writes_between_them_are_no_trouble) {
  disk_watch watch;
  for (int i = 0; i < 3; ++i) {
    BOOST_TEST(after(watch, limits::slow_seconds - 1, slow).empty());
    BOOST_TEST(watch.look(quick).empty());
  }
}

BOOST_AUTO_TEST_CASE(a_disk_that_stays_slow_is_trouble_until_it_was_quick_for_a_while) {
  disk_watch watch;
  after(watch, limits::slow_seconds - 1, slow);
  after(watch, 100, {}); // Seconds without a write say nothing.
  BOOST_TEST(watch.look(slow) == "the disk is very slow");
  BOOST_TEST(!after(watch, limits::unfit_seconds_after_slow - 1, quick).empty());
  BOOST_TEST(watch.look(quick).empty());
}

BOOST_AUTO_TEST_CASE(a_failed_read_is_trouble_for_ten_minutes) {
  disk_watch watch;
  BOOST_TEST(!after(watch, limits::unfit_seconds_after_error, {.failures = 1}).empty());
  BOOST_TEST(watch.look({.failures = 1}).empty());
}

BOOST_AUTO_TEST_SUITE_END()
