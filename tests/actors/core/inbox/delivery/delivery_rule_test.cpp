#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "tests/actors/core/inbox/inbox_parts.hpp"

using namespace parley;

BOOST_FIXTURE_TEST_SUITE(delivery_rule_test, testing::inbox_parts)

BOOST_AUTO_TEST_CASE(one_message_follows_the_other) {
  auto& x = add_chat(chat, 9);
  auto& p = core::progress_of(add_device(1), chat, x);
  BOOST_TEST(*core::next_of(x, p) == 1u);
  p.sent = p.acked = 4;
  BOOST_TEST(*core::next_of(x, p) == 5u);
}

BOOST_AUTO_TEST_CASE(a_stay_begins_when_the_one_before_is_acknowledged) {
  auto& x = add_chat(chat, 20);
  x.box.earlier = {{1, 5}};
  x.box.joined = 10;
  auto& p = core::progress_of(add_device(1), chat, x);
  p.sent = 5;
  p.acked = 4;
  BOOST_TEST(!core::next_of(x, p).has_value());
  p.acked = 5;
  BOOST_TEST(*core::next_of(x, p) == 10u);
  BOOST_TEST(core::stay_ahead(x, p)->first == 10u);
}

BOOST_AUTO_TEST_CASE(what_has_expired_is_passed_over) {
  auto& x = add_chat(chat, 20);
  x.first = 15;
  auto& to = add_device(1);
  auto& p = core::progress_of(to, chat, x);
  p.sent = p.acked = 3;
  BOOST_TEST(*core::next_of(x, p) == 15u);
  auto shown = core::describe_to(to, chat, x);
  BOOST_TEST(shown.next == 15u);
  BOOST_TEST(shown.trimmed);
}

BOOST_AUTO_TEST_CASE(a_device_is_not_ahead_of_the_head) {
  auto& x = add_chat(chat, 9);
  auto& to = add_device(1);
  to.conversations[chat].sent = to.conversations[chat].acked = 50;
  BOOST_TEST(core::progress_of(to, chat, x).acked == 9u);
}

BOOST_AUTO_TEST_SUITE_END()
