#include "actors/core/base/cursor_pace.hpp"
#include "schema/limits/engine.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(cursor_pace_test)

using namespace parley;
using namespace std::chrono_literals;

struct writes_of_changes {
  unsigned at_once = 0;
  unsigned by_timer = 0;

  /// Cursors move `every` so often for a minute.
  explicit writes_of_changes(std::chrono::microseconds every) {
    cursor_pace pace;
    for (auto now = every; now <= 60s; now += every) {
      auto write_if_due = [&](unsigned& count) {
        if (pace.due() > now)
          return;
        pace.note_written();
        ++count;
      };
      write_if_due(by_timer);
      pace.note_change(user_id{1, 123'456}, now);
      BOOST_REQUIRE(pace.due() <= now + limits::cursor_write_after);
      write_if_due(at_once);
    }
  }
};

BOOST_AUTO_TEST_CASE(lone_changes_need_no_timer) {
  writes_of_changes x{1500ms};
  BOOST_TEST(x.at_once == 40u);
  BOOST_TEST(x.by_timer == 0u);
}

BOOST_AUTO_TEST_CASE(frequent_changes_share_one_write_in_five_seconds) {
  writes_of_changes x{100ms};
  BOOST_TEST(x.at_once == limits::cursor_writes_at_once);
  BOOST_TEST((11u <= x.by_timer && x.by_timer <= 12u));
}

BOOST_AUTO_TEST_SUITE_END()
