#include "schema/limits/engine.hpp"
#include "tests/actors/core/room/room_parts.hpp"

using namespace parley;

BOOST_FIXTURE_TEST_SUITE(room_log_test, testing::room_parts)

BOOST_AUTO_TEST_CASE(nothing_leaves_before_it_is_durable) {
  auto x = asked_by("ada", 5);
  auto seq = log.store(*x.from, 1, wire::content{{}, "hello"}).seq;
  log.answer(x, wire::sent{room.id, seq, room.last_time});
  log.flush();
  BOOST_TEST(!answer_to(5).has_value());
  BOOST_REQUIRE(out.appends.size() == 1u);
  BOOST_TEST(out.appends[0].number == 1u);
  BOOST_TEST(out.appends[0].epoch == 3u);
  BOOST_TEST(log.durable() == 0u);
  commit();
  BOOST_TEST(log.durable() == 1u);
  BOOST_TEST(std::get<wire::sent>(*answer_to(5)).seq == 1u);
}

BOOST_AUTO_TEST_CASE(events_have_a_number_and_messages_an_ordinal_besides) {
  auto x = asked_by("ada", 1);
  auto& event = log.store(*x.from, 0, wire::event{});
  BOOST_TEST(event.seq == 1u);
  BOOST_TEST(event.ordinal == 0u);
  auto& message = log.store(*x.from, 1, wire::content{});
  BOOST_TEST(message.seq == 2u);
  BOOST_TEST(message.ordinal == 1u);
}

BOOST_AUTO_TEST_CASE(time_goes_back_for_no_message) {
  auto x = asked_by("ada", 1);
  auto first = log.store(*x.from, 1, wire::content{}).time;
  room.now.wall -= 500;
  BOOST_TEST(log.store(*x.from, 2, wire::content{}).time == first);
}

BOOST_AUTO_TEST_CASE(after_a_refused_append_all_who_wait_hear_why) {
  auto x = asked_by("ada", 1);
  log.answer(x, wire::done{});
  log.flush();
  log.answer(asked_by("bob", 2), wire::done{});
  log.put_outbox({{room.id, 9, wire::conversation_kind::room, {}}, x.from->session, 3});
  room.failure = ec::storage_full;
  log.fail(ec::storage_full);
  for (uint64_t number : {1, 2, 3})
    BOOST_TEST(refusal_of(number) == ec::storage_full);
  log.answer(asked_by("ada", 4), wire::done{}); // At once: nothing becomes durable any more.
  BOOST_TEST(answer_to(4).has_value());
}

BOOST_AUTO_TEST_CASE(an_append_is_complete_when_it_is_full_or_lets_somebody_go) {
  log.flush_if_complete(); // There is none.
  log.building().what.bytes = limits::append_bytes - 1;
  log.flush_if_complete();
  BOOST_TEST(out.appends.empty());
  log.building().what.bytes = limits::append_bytes;
  log.flush_if_complete();
  BOOST_TEST(out.appends.size() == 1u);
  log.building().removed.push_back(bob);
  log.flush_if_complete();
  BOOST_TEST(out.appends.size() == 2u);
}

BOOST_AUTO_TEST_CASE(what_stands_apart_may_be_dropped_and_nothing_else) {
  log.put_conversation();
  log.append_apart([this] { log.put_conversation(); });
  BOOST_REQUIRE(out.appends.size() == 2u);
  BOOST_TEST(!out.appends[0].droppable);
  BOOST_TEST(out.appends[1].droppable);
}

BOOST_AUTO_TEST_SUITE_END()
