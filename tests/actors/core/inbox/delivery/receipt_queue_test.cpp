#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "schema/limits/delivery.hpp"
#include "tests/actors/core/inbox/inbox_parts.hpp"

BOOST_AUTO_TEST_SUITE(receipt_queue_test)

using namespace parley;

namespace {

struct receipt_queue_fixture : testing::inbox_parts {
  core::presence people{state, io};
  core::receipt_queue receipts{state, people};

  receipt sent() {
    BOOST_REQUIRE(out.rooms.size() == 1u);
    return std::get<receipt>(out.rooms[0].what);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, receipt_queue_fixture)

BOOST_AUTO_TEST_CASE(the_first_step_is_told_at_once_and_the_next_ones_are_one_receipt) {
  auto& x = add_chat(chat, 9);
  receipts.note_delivered(chat, x, 1);
  receipts.tick();
  BOOST_TEST(sent().truly.delivered == 1u);
  out.rooms.clear();
  for (seq_t seq = 2; seq <= 9; ++seq)
    receipts.note_delivered(chat, x, seq);
  receipts.tick();
  BOOST_TEST(out.rooms.empty());
  pass(limits::receipt_every);
  receipts.tick();
  BOOST_TEST(sent().truly.delivered == 9u);
  BOOST_TEST(receipts.idle());
  BOOST_TEST((receipts.deadline() == never));
}

BOOST_AUTO_TEST_CASE(who_hides_tells_the_room_and_nobody_else) {
  state.account->visibility = wire::visibility::nobody;
  auto& x = add_chat(chat, 9);
  receipts.note_delivered(chat, x, 9);
  receipts.send();
  BOOST_TEST(sent().truly.delivered == 9u);
  BOOST_TEST(sent().shown.delivered == 0u);
}

BOOST_AUTO_TEST_CASE(what_a_room_has_lost_is_told_again) {
  auto& x = add_chat(chat, 9);
  x.delivered = 9;
  receipts.compare(chat, x, {ada, {9, 0}, {9, 0}});
  BOOST_TEST(receipts.idle());
  receipts.compare(chat, x, {ada, {4, 0}, {4, 0}});
  BOOST_TEST(!receipts.idle());
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
