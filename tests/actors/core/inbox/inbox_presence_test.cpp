#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/people.hpp"
#include "tests/actors/core/inbox/presence_town.hpp"

using namespace parley;
using namespace parley::testing;

BOOST_FIXTURE_TEST_SUITE(contacts_test, contacts)

BOOST_AUTO_TEST_CASE(contacts_are_told_who_comes_and_who_is_there) {
  auto ada = come("ada");
  BOOST_TEST(seen(ada).empty());
  auto bob = come("bob");
  BOOST_TEST((seen(ada) == strings{"bob online"}));
  BOOST_TEST((seen(bob) == strings{"ada online"}));
}

BOOST_AUTO_TEST_CASE(a_second_device_is_told_who_is_there) {
  auto ada = come("ada");
  auto bob = come("bob");
  auto tablet = come("ada", 2);
  BOOST_TEST((seen(tablet) == strings{"bob online"}));
  seen(bob);
  pass(1min);
  leave(ada);
  pass(1min);
  BOOST_TEST(seen(bob).empty());
}

BOOST_AUTO_TEST_CASE(who_is_away_on_all_devices_is_away) {
  auto bob = come("bob");
  auto ada = come("ada");
  auto tablet = come("ada", 2);
  seen(bob);
  pass(5s);
  away(ada);
  BOOST_TEST(seen(bob).empty());
  away(tablet);
  BOOST_TEST((seen(bob) == strings{"ada away"}));
  pass(5s);
  active(ada);
  BOOST_TEST((seen(bob) == strings{"ada online"}));
  pass(5s);
  leave(ada);
  BOOST_TEST((seen(bob) == strings{"ada away"}));
}

BOOST_AUTO_TEST_CASE(who_leaves_is_offline_after_a_while_and_when_is_kept) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  pass(1min);
  auto left = now.wall;
  leave(ada);
  pass(limits::presence_grace - 1s);
  BOOST_TEST(seen(bob).empty());
  pass(1s);
  BOOST_TEST((seen(bob) == strings{"ada offline, seen"}));
  BOOST_TEST(account_of("ada").last_seen == left);
  pass(1h);
  BOOST_TEST(inboxes.size() == 1u);
  BOOST_TEST((ask(bob, {"ada"}) == strings{"ada offline, seen"}));
}

BOOST_AUTO_TEST_CASE(a_reconnect_is_not_seen) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  notes = 0;
  for (auto i = 0; i < 100; ++i) {
    leave(ada);
    pass(100ms);
    ada = come("ada");
  }
  pass(1min);
  BOOST_TEST(seen(bob).empty());
  BOOST_TEST(notes == 0u);
}

BOOST_AUTO_TEST_CASE(a_hundred_flaps_are_a_handful_of_pushes) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  notes = 0;
  for (auto i = 0; i < 100; ++i) {
    i % 2 == 0 ? away(ada) : active(ada);
    pass(100ms);
  }
  away(ada);
  pass(limits::presence_every);
  auto all = seen(bob);
  BOOST_TEST(all.size() <= 7u);
  BOOST_TEST(notes <= 7u);
  BOOST_TEST(all.back() == "ada away");
}

BOOST_AUTO_TEST_CASE(who_sleeps_is_not_woken_by_contacts_who_come) {
  auto ada = come("ada");
  BOOST_TEST(!inboxes.contains(user_of("bob")));
  pass(1min);
  leave(ada);
  pass(1min);
  BOOST_TEST(inboxes.empty());
}

BOOST_AUTO_TEST_CASE(nothing_is_said_while_nothing_happens) {
  come("ada");
  come("bob");
  notes = 0;
  pass(10s);
  for (auto& [user, inbox] : inboxes)
    BOOST_TEST((inbox->next_deadline() == never));
  BOOST_TEST(notes == 0u);
}

BOOST_AUTO_TEST_CASE(who_shows_themselves_to_nobody_is_as_one_who_never_came) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  show_to(ada, wire::visibility::nobody);
  BOOST_TEST((seen(bob) == strings{"ada offline"}));
  BOOST_TEST((ask(bob, {"ada", "nobody"}) == strings{"ada offline", "nobody offline"}));
  pass(10s);
  notes = 0;
  away(ada);
  BOOST_TEST(notes == 0u);
  auto tablet = come("bob", 2);
  BOOST_TEST(seen(tablet).empty());
  show_to(ada, wire::visibility::contacts);
  BOOST_TEST((seen(bob) == strings{"ada away"}));
}

BOOST_AUTO_TEST_CASE(visibility_is_durable_and_told_to_its_owner) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::nobody);
  fail_over("ada");
  ada = come("ada");
  auto bob = come("bob");
  BOOST_TEST(seen(bob).empty());
  auto number = say(ada, wire::ask_presence{});
  auto bytes = answers[ada.session].at(number);
  auto found = std::get<wire::presences>(wire::decode_server(bytes)->body);
  BOOST_TEST((found.visibility == wire::visibility::nobody));
}

BOOST_AUTO_TEST_CASE(a_block_hides_both_and_looks_like_going_away) {
  auto ada = come("ada");
  auto bob = come("bob");
  seen(ada);
  seen(bob);
  set_contact("ada", "bob", wire::contact_state::contact, true);
  BOOST_TEST((seen(ada) == strings{"bob offline"}));
  BOOST_TEST((seen(bob) == strings{"ada offline, seen"}));
  show_to(ada, wire::visibility::everyone);
  BOOST_TEST((ask(bob, {"ada"}, wish::watch) == strings{"ada offline, seen"}));
  BOOST_TEST((ask(ada, {"bob"}) == strings{"bob offline"}));
  pass(10s);
  leave(ada);
  pass(10s);
  ada = come("ada");
  BOOST_TEST(seen(bob).empty());
  set_contact("ada", "bob", wire::contact_state::contact, false);
  BOOST_TEST((seen(ada) == strings{"bob online"}));
  BOOST_TEST((seen(bob) == strings{"ada online"}));
}

BOOST_AUTO_TEST_CASE(who_becomes_a_contact_is_seen_and_who_is_none_is_not) {
  auto ada = come("ada");
  auto eve = come("eve");
  set_contact("ada", "eve", wire::contact_state::contact, false);
  set_contact("eve", "ada", wire::contact_state::contact, false);
  BOOST_TEST((seen(ada) == strings{"eve online"}));
  BOOST_TEST((seen(eve) == strings{"ada online"}));
  set_contact("ada", "eve", wire::contact_state::none, false);
  set_contact("eve", "ada", wire::contact_state::none, false);
  BOOST_TEST((seen(ada) == strings{"eve offline"}));
  BOOST_TEST((seen(eve) == strings{"ada offline"}));
  pass(10s);
  away(ada);
  BOOST_TEST(seen(eve).empty());
}

BOOST_AUTO_TEST_CASE(who_was_taken_over_by_another_node_is_not_seen_to_leave) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(ada);
  seen(bob);
  fail_over("ada");
  pass(1s);
  pulse_of(ada);
  BOOST_TEST((seen(ada) == strings{"forgotten", "bob online"}));
  pass(1min);
  BOOST_TEST(seen(bob).empty());
  leave(ada);
  pass(1min);
  BOOST_TEST((seen(bob) == strings{"ada offline, seen"}));
}

BOOST_AUTO_TEST_CASE(who_is_about_to_be_there_again_is_not_said_to_be_gone) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  holds_cursors = true;
  fail_over("ada");
  pulse_of(ada);
  mail.push_back({user_of("bob"), unsure{UINT64_MAX, {}}}); // He greets.
  settle();
  BOOST_TEST(held.size() == 1u);
  for (auto& [who, found] : std::exchange(held, {}))
    step(who, std::move(found));
  settle();
  pass(1min);
  BOOST_TEST(seen(bob).empty());
}

BOOST_AUTO_TEST_CASE(who_was_lost_with_a_node_is_offline_after_a_while) {
  auto bob = come("bob");
  come("ada");
  seen(bob);
  fail_over("ada");
  pass(limits::presence_grace - 1s);
  BOOST_TEST(seen(bob).empty());
  pass(1s + limits::ask_again_after);
  BOOST_TEST((seen(bob) == strings{"ada offline"}));
  pass(1min);
  BOOST_TEST(inboxes.size() == 1u);
}

BOOST_AUTO_TEST_CASE(who_is_at_a_node_that_cannot_be_reached_is_offline_until_it_can) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  reach({1}, false);
  BOOST_TEST(seen(bob).empty());
  pass(limits::presence_grace);
  BOOST_TEST((seen(bob) == strings{"ada offline, seen"}));
  BOOST_TEST((account_of("ada").last_seen != 0));
  set(bob, wire::presence_change::away); // And is told nothing meanwhile that is not so.
  reach({1}, true);
  pass(limits::presence_every);
  BOOST_TEST((seen(bob) == strings{"ada online"}));
  BOOST_TEST((seen(ada) == strings{"bob online", "bob away"}));
}

BOOST_AUTO_TEST_CASE(a_node_that_is_back_at_once_was_not_missed) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  reach({2}, false);
  reach({1}, false);
  pass(1s);
  reach({1}, true);
  pass(1min);
  BOOST_TEST(seen(bob).empty());
}

BOOST_AUTO_TEST_CASE(who_is_there_and_was_not_heard_is_asked_again) {
  auto bob = come("bob");
  auto ada = come("ada");
  seen(bob);
  fail_over("ada");
  loses_notes = true;
  pulse_of(ada);
  pass(limits::presence_grace - 1s);
  loses_notes = false;
  pass(1min);
  BOOST_TEST(seen(bob).empty());
}

BOOST_AUTO_TEST_CASE(a_watcher_that_was_lost_is_told_no_more) {
  come("bob");
  auto ada = come("ada");
  inboxes.erase(user_of("bob"));
  pass(5s);
  notes = 0;
  away(ada);
  BOOST_TEST(notes == 2u); // And hears that it is not wanted.
  pass(5s);
  active(ada);
  BOOST_TEST(notes == 2u);
}

BOOST_AUTO_TEST_CASE(mail_of_an_earlier_epoch_changes_nothing) {
  auto bob = come("bob");
  ++epoch;
  auto ada = come("ada");
  BOOST_TEST((seen(bob) == strings{"ada online"}));
  presence_note old{.kind = note_kind::tell, .user = user_of("ada"), .name = "ada", .epoch = 1};
  mail.push_back({user_of("bob"), old});
  settle();
  BOOST_TEST(seen(bob).empty());
}

BOOST_AUTO_TEST_CASE(a_slow_device_is_told_the_newest_when_it_has_caught_up) {
  auto chat = direct_conversation(user_of("ada"), user_of("bob"));
  record::mailbox box;
  box.title = "bob";
  box.joined = 1;
  write(keys::mailbox(user_of("ada"), chat), record::encode(box));
  auto ada = come("ada");
  step(user_of("ada"), inbox_event{head{.conversation = chat}});
  burst all{chat, {}};
  for (seq_t seq = 1; seq <= limits::device_window; ++seq)
    all.messages.push_back({seq, seq, 1, user_of("bob"), device_id{9}, seq, frame{"12345678"}});
  step(user_of("ada"), inbox_event{new_messages{std::make_shared<const burst>(std::move(all))}});
  auto bob = come("bob");
  pass(3s);
  away(bob);
  BOOST_TEST(seen(ada).empty());
  say(sessions[ada.session], user_of("ada"), wire::ack{{{chat, limits::device_window}}});
  BOOST_TEST((seen(ada) == strings{"bob away"}));
}

BOOST_AUTO_TEST_CASE(when_one_was_seen_is_written_now_and_then) {
  auto ada = come("ada");
  auto chat = direct_conversation(user_of("ada"), user_of("bob"));
  record::membership member;
  member.user = user_of("ada");
  member.joined = 1;
  BOOST_TEST(account_of("ada").last_seen == 0);
  step(user_of("ada"), inbox_event{membership_change{chat, 1, {}, member}});
  step(user_of("ada"), inbox_event{head{.conversation = chat}});
  burst all{chat, {{1, 1, 1, user_of("ada"), device_id{9}, 1, frame{"12345678"}}}};
  step(user_of("ada"), inbox_event{new_messages{std::make_shared<const burst>(std::move(all))}});
  pass(5s);
  BOOST_TEST(account_of("ada").last_seen != 0);
}

BOOST_AUTO_TEST_SUITE_END()
