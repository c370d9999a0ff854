#include "actors/core/room/members/member_cursors.hpp"
#include "tests/actors/core/room/room_parts.hpp"

BOOST_AUTO_TEST_SUITE(member_cursors_test)

using namespace parley;

namespace {

struct member_cursors_fixture : testing::room_parts {
  core::member_cursors cursors{room};

  member_cursors_fixture() {
    room.head = 10;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, member_cursors_fixture)

BOOST_AUTO_TEST_CASE(nobody_goes_back_or_beyond_the_head) {
  auto moved = cursors.merge({bob, {5, 4}, {5, 4}});
  BOOST_REQUIRE(moved != nullptr);
  BOOST_TEST(moved->shown.delivered == 5u);
  BOOST_TEST(cursors.merge({bob, {3, 2}, {3, 2}}) == nullptr);
  BOOST_TEST(cursors.merge({bob, {99, 99}, {99, 99}})->shown.read == 10u);
}

BOOST_AUTO_TEST_CASE(what_others_may_not_see_is_kept_all_the_same) {
  BOOST_TEST(cursors.merge({bob, {}, {5, 5}}) == nullptr);
  BOOST_TEST(room.members.find(bob)->truly.read == 5u);
  BOOST_TEST(room.members.find(bob)->shown.read == 0u);
  BOOST_TEST(cursors.size() == 1u);
}

BOOST_AUTO_TEST_CASE(many_moves_are_one_row_that_nothing_waits_for) {
  for (seq_t seq = 1; seq <= 10; ++seq)
    cursors.merge({bob, {seq, seq}, {seq, seq}});
  BOOST_TEST((cursors.deadline() == room.now.steady));
  cursors.write(log);
  BOOST_REQUIRE(out.appends.size() == 1u);
  BOOST_TEST(out.appends[0].what.rows.size() == 1u);
  BOOST_TEST(out.appends[0].droppable); // A full disk does not fail the room for it.
  BOOST_TEST((out.appends[0].lazy && log.is_settled() && log.ends_lazily()));
  BOOST_TEST((cursors.deadline() == never));
  BOOST_TEST(cursors.size() == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
