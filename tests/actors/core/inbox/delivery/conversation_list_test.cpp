#include "actors/core/inbox/list/conversation_list.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(conversation_list_test)

using namespace parley;
using core::conversation_list;

BOOST_AUTO_TEST_CASE(heads_are_known_when_that_of_each_is) {
  conversation_list all;
  BOOST_TEST(all.heads_known());
  auto& a = all.try_emplace({1, 1}).first->second;
  auto& b = all.try_emplace({2, 2}).first->second;
  all.set_head_known(a, true);
  all.set_head_known(a, true); // Once.
  BOOST_TEST(!all.heads_known());
  all.set_head_known(b, true);
  BOOST_TEST(all.heads_known());
  all.erase({2, 2});
  BOOST_TEST(all.heads_known());
  BOOST_TEST(all.known_heads() == 1u);
}

BOOST_AUTO_TEST_CASE(of_a_forgotten_conversation_nothing_is_known_or_kept) {
  conversation_list all;
  auto& gone = all.at({1, 1});
  BOOST_TEST(gone.unread() == 0u);
  gone.delivered = 9;
  all.set_head_known(gone, false);
  BOOST_TEST(all.heads_known());
  BOOST_TEST(all.at({1, 1}).delivered == 0u);
  BOOST_TEST(all.size() == 0u);
}

BOOST_AUTO_TEST_CASE(what_was_left_has_nothing_unread_and_is_seen_to_its_end) {
  core::list_entry x;
  x.box.joined = 1;
  x.head = x.head_ordinal = 9;
  x.box.read_ordinal = 4;
  BOOST_TEST(x.unread() == 5u);
  x.box.left = 7;
  BOOST_TEST(x.unread() == 0u);
  BOOST_TEST(x.visible_head() == 7u);
}

BOOST_AUTO_TEST_SUITE_END()
