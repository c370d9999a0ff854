#include "tools/parley/room_words.hpp"

#include "schema/codec.hpp"
#include "tools/parley/wave.hpp"

#include <boost/test/unit_test.hpp>

#include <array>

BOOST_AUTO_TEST_SUITE(room_words_test)

using namespace parley;
using chat::room_request;
using chat::room_words;

namespace {

const conversation_id room{1, 2};

template <class Body>
Body request(std::string_view word, const room_words& with) {
  auto made = room_request(word, with, room, 1000);
  BOOST_REQUIRE(made.has_value());
  return std::get<Body>(*made);
}

bool is_understood(std::string_view word, const room_words& with = {}) {
  return room_request(word, with, room, 0).has_value();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_room_is_made_with_a_title_and_members) {
  room_words with{{"general", "bob", "eve"}};
  auto made = request<wire::create_room>("create", with);
  BOOST_TEST(made.title == "general");
  BOOST_TEST((made.members == std::vector<std::string_view>{"bob", "eve"}));
  BOOST_TEST(made.nonce != 0u);
  BOOST_TEST(!made.live);
  with.live = true;
  BOOST_TEST(request<wire::create_room>("create", with).live);
  BOOST_TEST(!is_understood("create"));
}

BOOST_AUTO_TEST_CASE(people_come_and_go) {
  room_words bob{{"bob"}};
  BOOST_TEST((request<wire::invite>("invite", bob).room == room));
  BOOST_TEST(request<wire::kick>("kick", bob).members.size() == 1u);
  BOOST_TEST((request<wire::join>("join", {}).room == room));
  BOOST_TEST((request<wire::leave>("leave", {}).room == room));
  for (auto word : {"invite", "kick", "ban", "mute", "promote"})
    BOOST_TEST(!is_understood(word));
  for (auto word : {"join", "leave", "dissolve"})
    BOOST_TEST(!is_understood(word, bob));
}

BOOST_AUTO_TEST_CASE(members_are_changed) {
  room_words bob{{"bob"}, 5};
  BOOST_TEST((request<wire::change_members>("ban", bob).what == wire::member_change::ban));
  BOOST_TEST((request<wire::change_members>("promote", bob).role == wire::room_role::admin));
  BOOST_TEST((request<wire::change_members>("demote", bob).role == wire::room_role::member));
  BOOST_TEST(request<wire::change_members>("mute", bob).until == 1000 + 5 * 60'000'000);
  BOOST_TEST(request<wire::change_members>("unmute", bob).until == 0);
  bob.minutes = 0;
  BOOST_TEST(!is_understood("mute", bob));
}

BOOST_AUTO_TEST_CASE(a_ban_may_have_an_end_a_wipe_and_a_reason) {
  auto with = chat::ban_words("bob --for 2h eve --wipe 10m --reason too --loud").value();
  auto made = request<wire::expel>("ban", with);
  BOOST_TEST((made.members == std::vector<std::string_view>{"bob", "eve"}));
  BOOST_TEST(made.until == 1000 + 7'200'000'000);
  BOOST_TEST(made.wipe == 600u);
  BOOST_TEST(made.reason == "too --loud");
  for (auto line : {"bob --for", "bob --for 2", "bob --for 99999d", "bob --fro 2h"})
    BOOST_TEST(!chat::ban_words(line));
}

BOOST_AUTO_TEST_CASE(a_wave_takes_plain_members_of_its_time_in_requests_that_fit) {
  constexpr time_us now = 1'000'000'000;
  wire::members_page page{.members{}, .more = true};
  page.members.push_back({.user{}, .name = "admin", .role = wire::room_role::admin, .since = now});
  page.members.insert(page.members.end(), 300, {.user{}, .name = "new", .since = now});
  page.members.push_back({.user{}, .name = "old", .since = now - 61'000'000});
  chat::wave which{room, {60, true}, now};
  auto next = which.listing();
  BOOST_TEST(which.take(page, next));
  BOOST_TEST(which.next_ban(now).value().members.size() == 256u);
  BOOST_TEST(which.next_ban(now).value().members.size() == 44u);
  BOOST_TEST(!which.next_ban(now));
}

BOOST_AUTO_TEST_CASE(a_wave_spares_the_founders_and_the_guests_of_admins_but_not_those_of_members) {
  using enum wire::event_kind;
  constexpr time_us now = 1'000'000'000;
  wire::members_page page{.members{}};
  for (auto name : {"founder", "guest", "eve", "friend"})
    page.members.push_back({.user{}, .name = name, .since = now});
  page.members.push_back({.user{}, .name = "ada", .role = wire::room_role::admin, .since = 1});
  auto event = [](std::string_view sender, wire::event_kind kind, std::string_view member) {
    wire::message x{};
    x.seq = 7;
    x.sender_name = sender;
    x.body = wire::event{kind, {member}};
    return wire::encode_answer(0, x);
  };
  std::array frames{event("gone", created, "founder"), event("ada", added, "guest"),
                    event("eve", joined, "eve"), event("eve", added, "friend")};
  wire::history_page history{.conversation = room, .records{}, .more = true};
  for (auto& x : frames)
    history.records.push_back(x.bytes());
  chat::wave which{room, {60, true}, now};
  auto members = which.listing();
  BOOST_TEST(!which.take(page, members));
  auto next = which.history();
  BOOST_TEST(which.take(history, next));
  BOOST_TEST(next.from == 8u);
  std::vector<std::string> lines{"[ ] founder  added by gone", "[ ] guest  added by ada", "[x] eve",
                                 "[x] friend"};
  BOOST_TEST(which.lines() == lines, boost::test_tools::per_element());
  BOOST_TEST(which.next_ban(now).value().members.size() == 2u);
}

BOOST_AUTO_TEST_CASE(words_behind_wave_that_are_not_understood_ban_nobody) {
  auto read = [](const std::vector<std::string>& x) { return chat::read_wave_words(x, true); };
  BOOST_TEST(read({"10m"}).value().bans);
  BOOST_TEST(!read({"10m", "list"}).value().bans);
  BOOST_TEST(read({"10m", "except", "@Bob"}).value().except.at(0) == "bob");
  BOOST_TEST(!read({"10m", "lsit"}));
  BOOST_TEST(!read({"10m", "except"}));
  BOOST_TEST(!read({"ban"}));
}

BOOST_AUTO_TEST_CASE(the_room_is_changed) {
  room_words one{{"news"}};
  BOOST_TEST(request<wire::change_room>("rename", one).text == "news");
  BOOST_TEST((request<wire::change_room>("announce", one).what == wire::room_change::announcement));
  BOOST_TEST((request<wire::change_room>("transfer", one).what == wire::room_change::transfer));
  BOOST_TEST(request<wire::change_room>("quiet", {{"on"}}).quiet);
  BOOST_TEST(!is_understood("quiet", one));
  BOOST_TEST((request<wire::change_room>("entrance", {{"request"}}).access
              == wire::room_access::by_request));
  BOOST_TEST(!is_understood("entrance", one));
  BOOST_TEST((request<wire::change_room>("dissolve", {}).what == wire::room_change::dissolve));
  room_words kept{{}, 0, {60, 7}};
  BOOST_TEST((request<wire::change_room>("keep", kept).keep == wire::retention{60, 7}));
  BOOST_TEST(!is_understood("paint", one));
  BOOST_TEST(request<wire::change_room>("slow", {{"7d"}}).seconds == 7 * chat::day_seconds);
  BOOST_TEST(!is_understood("slow", {{"8d"}}));
}

BOOST_AUTO_TEST_CASE(help_on_a_mistyped_word_names_the_one_that_was_meant) {
  BOOST_TEST(
    chat::room_help("creat").starts_with("room creat: did you mean create? One of create"));
  BOOST_TEST(chat::room_help("mute").starts_with("room mute: one of create"));
}

BOOST_AUTO_TEST_SUITE_END()
