#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"
#include "tests/support/cluster_process.hpp"
#include "tests/support/device.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <deque>

// What keeps people safe from each other, over sockets and through kills.

BOOST_AUTO_TEST_SUITE(safety_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using how = wire::contact_change;
using words = std::vector<std::string>;

words texts_in(device& who, conversation_id id) {
  words result;
  for (auto& x : who.history(id))
    if (auto text = text_of(*x); !text.empty())
      result.push_back(text);
  return result;
}

struct one_node {
  node_process node{std::vector<std::string>{"--strangers", "3"}};
  device ada = import_person(node, "ada");
  device bob = import_person(node, "bob");

  void restart() {
    node.kill();
    node.start();
    ada.reconnect(node);
    bob.reconnect(node);
  }

  void bob_lets(wire::privacy_change what, wire::audience who) {
    bob.ask<wire::privacy>(wire::set_privacy{what, who});
  }

  conversation_id room_of(device& who, std::vector<std::string_view> members, bool open = false) {
    return who.ask<wire::change>(wire::create_room{++nonce, "room", std::move(members), open})
      ->room;
  }

  uint64_t nonce = 0;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, one_node)

BOOST_AUTO_TEST_CASE(what_is_written_during_a_block_never_comes) {
  auto chat = ada.text_stored("bob", "before").conversation;
  BOOST_TEST(text_of(*bob.message()) == "before");
  bob.ask<wire::change>(wire::change_contact{"ada", how::block});
  ada.text_stored("bob", "during");
  restart();
  bob.ask<wire::change>(wire::change_contact{"ada", how::unblock});
  auto list = bob.ask<wire::conversations_page>(wire::list_conversations{});
  BOOST_TEST(list->conversations.at(0).last.find("before") != std::string_view::npos);
  ada.text_stored("bob", "after");
  for (std::string text; (text = text_of(*bob.message())) != "after";)
    BOOST_TEST(text == "before"); // Its acknowledgement may have died with the node.
  BOOST_TEST(texts_in(bob, chat) == (words{"before", "after"}));
  BOOST_TEST(texts_in(ada, chat) == (words{"before", "during", "after"}));
}

BOOST_AUTO_TEST_CASE(a_strangers_first_message_becomes_a_request_and_waits_for_the_answer) {
  bob_lets(wire::privacy_change::write, wire::audience::contacts);
  auto chat = ada.text_stored("bob", "we met on monday").conversation;
  ada.text_stored("bob", "at the station");
  BOOST_TEST(bob.push<wire::contact>()->greeting == "we met on monday");
  restart();
  BOOST_TEST(bob.ask<wire::conversations_page>(wire::list_conversations{})->conversations.empty());
  bob.ask<wire::change>(wire::change_contact{"ada", how::accept});
  BOOST_TEST(text_of(*bob.message()) == "we met on monday");
  BOOST_TEST(texts_in(bob, chat) == (words{"we met on monday", "at the station"}));
}

BOOST_AUTO_TEST_CASE(who_is_invited_instead_of_added_joins_or_declines) {
  bob_lets(wire::privacy_change::add, wire::audience::contacts);
  auto wanted = room_of(ada, {"bob"});
  auto unwanted = room_of(ada, {"bob"});
  BOOST_TEST(bob.push<wire::invitation>()->by == "ada");
  bob.push<wire::invitation>();
  restart();
  BOOST_TEST(bob.ask<wire::invitations_page>(wire::list_invitations{})->invitations.size() == 2u);
  BOOST_TEST(bob.refusal(wire::read_history{wanted, 1}) == ec::unknown_conversation);
  bob.ask<wire::change>(wire::join{wanted});
  bob.ask<wire::change>(wire::leave{unwanted});
  BOOST_TEST(bob.push<wire::invitation>()->until == 0);
  BOOST_TEST(bob.push<wire::invitation>()->until == 0);
  BOOST_TEST(bob.ask<wire::invitations_page>(wire::list_invitations{})->invitations.empty());
  BOOST_TEST(ada.ask<wire::members_page>(wire::list_members{wanted, {}})->total == 2u);
  BOOST_TEST(ada.ask<wire::members_page>(wire::list_members{unwanted, {}})->total == 1u);
}

BOOST_AUTO_TEST_CASE(a_new_account_reaches_few_strangers_a_day_whatever_it_tries) {
  for (auto name : {"cyd", "dot"})
    import_person(node, name);
  register_person(node, "eve");
  device eve{node, "eve"};
  eve.text_stored("ada", "one");
  eve.ask<wire::change>(wire::change_contact{"bob", how::request});
  auto room = room_of(eve, {"ada", "cyd"});
  restart();
  eve.reconnect(node);
  BOOST_TEST(eve.refusal_of(eve.text("dot", "four")) == ec::too_fast);
  BOOST_TEST(eve.refusal(wire::change_contact{"dot", how::request}) == ec::too_fast);
  BOOST_TEST(eve.refusal(wire::invite{room, {"dot"}}) == ec::too_fast);
  eve.text_stored("cyd", "who was reached counts once");
  device dot = import_person(node, "dot");
  dot.text_stored("eve", "who writes first is not new");
  eve.text_stored("dot", "thank you");
}

BOOST_AUTO_TEST_CASE(names_cannot_be_tried_in_bulk) {
  for (unsigned i = 0; i < limits::name_misses; ++i)
    BOOST_REQUIRE(ada.refusal(wire::ask_profile{"nobody" + std::to_string(i)}) == ec::unknown_user);
  auto tries = 0;
  while (ada.refusal(wire::ask_profile{"nobody"}) != ec::too_fast)
    BOOST_REQUIRE(++tries < 3);
  BOOST_TEST(ada.refusal(wire::ask_profile{"bob"}) == ec::too_fast);
  BOOST_TEST(ada.refusal(wire::report{.user = "bob"}) == ec::too_fast);
  BOOST_TEST(ada.ask<wire::reports>(wire::list_reports{})->all.empty());
  BOOST_TEST(bob.refusal(wire::ask_profile{"ada"}) == ec::none);
}

BOOST_AUTO_TEST_CASE(devices_hear_of_a_new_one_at_once_or_when_they_come_back) {
  register_person(node, "eve");
  device desk{node, "eve"};
  device phone{node, "eve"};
  auto news = desk.push<wire::device_added>();
  BOOST_TEST((news->what.id == phone.id()));
  BOOST_TEST(news->what.address == "127.0.0.1");
  node.kill();
  node.start();
  device thief{node, "eve"};
  phone.reconnect(node);
  BOOST_TEST((phone.push<wire::device_added>()->what.id == thief.id()));
}

BOOST_AUTO_TEST_CASE(a_closed_account_leaves_neither_words_nor_name_in_a_room) {
  register_person(node, "eve");
  device eve{node, "eve"};
  auto room = room_of(ada, {"eve"});
  eve.ask<wire::sent>(wire::send{room, {}, 1, 0, {{}, "my address"}});
  ada.ask<wire::sent>(wire::send{room, {}, 1, 0, {{}, "her own words"}});
  eve.ask<wire::done>(wire::close_account{});
  node.kill();
  node.start();
  ada.reconnect(node);
  auto has_name = [](const held<wire::message>& x) {
    return x.bytes.bytes().find("eve") != std::string_view::npos;
  };
  wait_until("the name is gone", [&] { return std::ranges::none_of(ada.history(room), has_name); });
  BOOST_TEST(texts_in(ada, room) == words{"her own words"});
}

BOOST_AUTO_TEST_CASE(one_admin_ends_a_wave_of_200_new_accounts_within_a_minute) {
  constexpr size_t accounts = 200;
  constexpr uint64_t each = 10;
  auto room = room_of(ada, {"bob"}, true);
  bob.ask<wire::sent>(wire::send{room, {}, 1, 0, {{}, "a quiet evening"}});
  auto began = ada.ask<wire::sent>(wire::send{room, {}, 1, 0, {{}, "indeed"}})->time;
  std::deque<device> wave;
  for (size_t i = 0; i < accounts; ++i) {
    auto& one = wave.emplace_back(import_person(node, "wave" + std::to_string(i)));
    one.ask<wire::change>(wire::join{room});
    for (uint64_t counter = 1; counter < each; ++counter)
      one.say(wire::send{room, {}, counter, 0, {{}, "spam"}});
    one.ask<wire::sent>(wire::send{room, {}, each, 0, {{}, "spam"}});
    one.close();
  }
  BOOST_REQUIRE(texts_in(bob, room).size() == 2 + accounts * each);

  auto until = steady::now() + 1min;
  ada.ask<wire::change>(
    wire::change_room{room, wire::room_change::access, {}, wire::room_access::closed});
  auto newest = ada.ask<wire::members_page>(
    wire::list_members{room, {}, limits::page_rows, wire::member_list::newest});
  wire::expel all{room, {}, 0, "a wave", 600};
  for (auto& x : newest->members)
    if (x.since > began)
      all.members.push_back(x.name);
  BOOST_TEST(all.members.size() == accounts);
  ada.ask<wire::change>(all);
  bob.reconnect(node);
  for (size_t recalls = 0; recalls < accounts * each;)
    recalls += std::holds_alternative<wire::revision>(bob.message()->body);
  BOOST_TEST((steady::now() < until));

  BOOST_TEST(texts_in(bob, room) == (words{"a quiet evening", "indeed"}));
  BOOST_TEST(ada.ask<wire::members_page>(wire::list_members{room, {}})->total == 2u);
  wave.front().reconnect(node);
  BOOST_TEST(wave.front().refusal(wire::join{room}) == ec::banned);
  BOOST_TEST(import_person(node, "late").refusal(wire::join{room}) == ec::unknown_conversation);
}

BOOST_AUTO_TEST_SUITE_END()

/// So many users that their inboxes and chats are led by all nodes.
BOOST_AUTO_TEST_CASE(blocks_invitations_and_wipes_hold_across_nodes_and_when_one_dies) {
  cluster_process nodes;
  auto eve = import_person(nodes[1], "eve");
  auto room = eve.ask<wire::change>(wire::create_room{1, "room", {}})->room;
  std::deque<device> all;
  wire::expel ban{room, {}, 0, "enough", 600};
  for (unsigned i = 0; i < 8; ++i) {
    auto& one = all.emplace_back(import_person(nodes[2], "user" + std::to_string(i)));
    one.ask<wire::privacy>(wire::set_privacy{wire::privacy_change::add, wire::audience::contacts});
    BOOST_TEST(eve.ask<wire::change>(wire::invite{room, {one.name()}})->pending);
    BOOST_TEST(one.push<wire::invitation>()->by == "eve");
    one.ask<wire::change>(wire::join{room});
    one.ask<wire::sent>(wire::send{room, {}, 1, 0, {{}, "rude"}});
    eve.text_stored(one.name(), "before");
    one.ask<wire::done>(wire::report{one.with("eve"), {1}});
    one.ask<wire::change>(wire::change_contact{"eve", how::block});
    ban.members.push_back(one.name());
  }
  eve.ask<wire::change>(ban);
  nodes[3].kill();
  wait_until_served(nodes[1]);
  wait_until("all is wiped", [&] { return texts_in(eve, room).empty(); });
  for (auto& one : all) {
    eve.text_stored(one.name(), "during");
    one.ask<wire::change>(wire::change_contact{"eve", how::unblock});
    BOOST_TEST(texts_in(one, one.with("eve")) == words{"before"});
    BOOST_TEST(one.ask<wire::reports>(wire::list_reports{})->all.size() == 1u);
  }
}

BOOST_AUTO_TEST_SUITE_END()
