#include "schema/limits/engine.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/core/inbox/presence_town.hpp"

using namespace parley;
using namespace parley::testing;

BOOST_FIXTURE_TEST_SUITE(strangers_test, town)

BOOST_AUTO_TEST_CASE(strangers_see_who_shows_themselves_to_everyone) {
  auto ada = come("ada");
  auto eve = come("eve");
  BOOST_TEST((ask(eve, {"ada"}) == strings{"ada offline"}));
  show_to(ada, wire::visibility::everyone);
  BOOST_TEST(
    (ask(eve, {"Ada", "eve", "nobody"}) == strings{"ada online", "eve online", "nobody offline"}));
  pass(10s);
  away(ada);
  BOOST_TEST(seen(eve).empty()); // To ask is not to watch.
}

BOOST_AUTO_TEST_CASE(who_watches_is_told_until_they_do_no_more) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::everyone);
  auto eve = come("eve");
  auto tablet = come("eve", 2);
  BOOST_TEST((ask(eve, {"ada"}, wish::watch) == strings{"ada online"}));
  seen(eve);
  pass(10s);
  away(ada);
  BOOST_TEST((seen(eve) == strings{"ada away"}));
  BOOST_TEST(seen(tablet).empty());
  BOOST_TEST(ask(eve, {"ada"}, wish::unwatch).empty());
  pass(10s);
  notes = 0;
  active(ada);
  BOOST_TEST(seen(eve).empty());
  BOOST_TEST(notes == 0u);
}

BOOST_AUTO_TEST_CASE(who_watches_one_that_sleeps_is_told_when_they_come) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::everyone);
  leave(ada);
  pass(1min);
  auto eve = come("eve");
  BOOST_TEST((ask(eve, {"ada"}, wish::watch) == strings{"ada offline, seen"}));
  pass(1min);
  BOOST_TEST(!inboxes.contains(user_of("ada")));
  ada = come("ada");
  BOOST_TEST((seen(eve) == strings{"ada online"}));
  pass(10s);
  leave(eve);
  pass(1min);
  notes = 0;
  away(ada);
  BOOST_TEST(notes == 0u);
}

BOOST_AUTO_TEST_CASE(who_watches_asks_again_when_another_node_leads) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::everyone);
  auto eve = come("eve");
  ask(eve, {"ada"}, wish::watch);
  seen(eve);
  fail_over("ada");
  pass(1s);
  pulse_of(ada);
  pass(10s);
  BOOST_TEST(seen(eve).empty());
  away(ada);
  BOOST_TEST((seen(eve) == strings{"ada away"}));
}

BOOST_AUTO_TEST_CASE(a_question_that_is_lost_is_asked_again) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::everyone);
  auto eve = come("eve");
  loses_notes = true;
  auto number = say(eve, wire::ask_presence{{"ada"}, wish::ask});
  pass(1s);
  BOOST_TEST(!answered(eve, number));
  loses_notes = false;
  pass(limits::ask_again_after);
  BOOST_REQUIRE(answered(eve, number));
  BOOST_TEST((found(eve, number) == strings{"ada online"}));
  loses_notes = true;
  say(eve, wire::ask_presence{{"ada"}, wish::ask});
  pass(limits::answer_within);
  notes = 0;
  pass(1min);
  BOOST_TEST(notes == 0u);
}

BOOST_AUTO_TEST_CASE(one_connection_watches_so_many) {
  auto eve = come("eve");
  strings names;
  for (size_t i = 0; i < limits::watched_per_device; ++i)
    names.push_back("user" + std::to_string(i));
  std::vector<std::string_view> all(names.begin(), names.end());
  ask(eve, all, wish::watch);
  ask(eve, all, wish::watch);
  auto number = say(eve, wire::ask_presence{{"ada"}, wish::watch});
  BOOST_TEST((refusal(eve, number) == ec::too_large));
  ask(eve, {"user7"}, wish::unwatch);
  ask(eve, {"ada"}, wish::watch);
}

BOOST_AUTO_TEST_CASE(a_crowd_is_answered_but_only_so_many_are_told) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::everyone);
  for (uint64_t i = 0; i <= limits::watchers_per_user; ++i) {
    mail.push_back(
      {user_of("ada"),
       presence_note{
         .kind = note_kind::ask, .user = {7, i}, .name = "somebody", .epoch = 1, .watches = true}});
    settle();
  }
  pass(10s);
  notes = 0;
  away(ada);
  BOOST_TEST(notes == 2 * limits::watchers_per_user); // And as many hear that nobody is there.
}

BOOST_AUTO_TEST_CASE(a_watcher_beyond_the_limit_learns_that_no_changes_follow) {
  auto ada = come("ada");
  show_to(ada, wire::visibility::everyone);
  for (uint64_t i = 0; i < 1023; ++i)
    deliver({user_of("ada"),
             presence_note{.kind = note_kind::ask, .user = {7, i}, .epoch = 1, .watches = true}});
  mail.clear();
  BOOST_TEST(ask(come("bob"), {"ada"}, wish::watch).at(0) == "ada online");
  BOOST_TEST(ask(come("eve"), {"ada"}, wish::watch).at(0) == "ada online, too many watchers");
}

BOOST_AUTO_TEST_CASE(a_watcher_for_whom_the_shard_has_no_space_learns_that_too) {
  show_to(come("ada"), wire::visibility::everyone);
  actions unused;
  presence_note watch{.kind = note_kind::ask, .user = {7, 7}, .watches = true};
  for (uint64_t i = 0; i < 65'535; ++i)
    (void)watchers[shard_of(user_of("ada")).value].pass({3, i}, watch, false, epoch, unused);
  BOOST_TEST(ask(come("bob"), {"ada"}, wish::watch).at(0) == "ada online");
  BOOST_TEST(ask(come("eve"), {"ada"}, wish::watch).at(0) == "ada online, too many watchers");
}

BOOST_AUTO_TEST_SUITE_END()
