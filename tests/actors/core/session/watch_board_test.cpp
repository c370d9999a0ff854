#include "actors/core/session/watch_board.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(watch_board_test)

using namespace parley;
using namespace std::chrono_literals;
using enum core::watch_mode;

namespace {

constexpr conversation_id arena{3, 4};

struct board_fixture {
  /// Returns the leases of the ticks of that time.
  std::vector<watch_lease> leases_within(std::chrono::microseconds time) {
    actions out;
    for (auto end = now + time; now < end; now += 500ms)
      board.tick(now, out);
    std::vector<watch_lease> result;
    result.reserve(out.rooms.size());
    for (auto& x : out.rooms)
      result.push_back(std::get<watch_lease>(x.what));
    return result;
  }

  core::watch_board board;
  std::chrono::microseconds now = 1h;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_refused_watch_wakes_no_room, board_fixture) {
  board.set(arena, {16}, asking);
  BOOST_TEST(leases_within(10s).empty());
  board.set(arena, {16}, none);
  BOOST_TEST(leases_within(10s).empty());
  BOOST_TEST(board.empty());
}

BOOST_FIXTURE_TEST_CASE(leases_do_not_grow_with_the_audience, board_fixture) {
  for (uint64_t i = 1; i <= 1000; ++i)
    board.set(arena, {16 * i}, i == 1 ? stream : member);
  auto leases = leases_within(20s);
  BOOST_REQUIRE_EQUAL(leases.size(), 4U);
  BOOST_TEST(leases.back().viewers == 1000U);
  BOOST_TEST(leases.back().streams);
}

BOOST_FIXTURE_TEST_CASE(the_last_lease_reports_that_all_have_gone, board_fixture) {
  board.set(arena, {16}, stream);
  BOOST_TEST(leases_within(1s).size() == 1U);
  board.set(arena, {16}, none);
  auto leases = leases_within(20s);
  BOOST_REQUIRE_EQUAL(leases.size(), 1U);
  BOOST_TEST(leases.back().viewers == 0U);
  BOOST_TEST(board.empty());
}

BOOST_AUTO_TEST_SUITE_END()
