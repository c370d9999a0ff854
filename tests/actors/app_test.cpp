#include "schema/limits/connections.hpp"
#include "tests/actors/town.hpp"

// Tests the features of apps in which rooms, inboxes and sessions work together.

BOOST_AUTO_TEST_SUITE(app_suite)

using namespace parley;
using namespace parley::testing;

namespace {

struct town_with_shop : town {
  town_with_shop() {
    record::account shop{"shop", record::role::service, {}, {}, 1};
    shop.keys.push_back({"key", hash_token("key"), scope::rooms | scope::users | scope::act, 1});
    put(keys::account(user_of("shop")), record::encode(shop));
    lines["shop"] = connect();
    ask("shop", wire::hello{});
    does("shop", wire::quiet_login{{"shop", {}, "key", {}}});
  }

  void put(const key& at, frame value) {
    effect change;
    change.put(at, std::move(value));
    BOOST_REQUIRE(disk->write({&change, 1}).ok());
  }

  bool has_received(const std::string& who, const std::string& words) {
    return std::ranges::any_of(received[who],
                               [&words](auto& x) { return x.find(words) != std::string::npos; });
  }
};

} // namespace

/// The member's row says so, and the outbox row for the list has not come.
BOOST_FIXTURE_TEST_CASE(a_removed_member_whose_list_does_not_know_it_sees_no_newer_data,
                        town_with_shop) {
  does("shop", wire::change_room{hall, wire::room_change::data, R"({"price":"newer"})"});
  put(keys::member(hall, user_of("bob")), record::encode(record::member{"bob", false, 1, 2}));
  for (auto name : {"bob", "member"})
    does(name, wire::list_conversations{.after{}, .with = {wire::with_data}});
  BOOST_TEST(has_received("member", "newer"));
  BOOST_TEST(!has_received("bob", "newer"));
}

BOOST_FIXTURE_TEST_CASE(a_page_has_the_people_whom_it_names_and_not_those_it_mentions,
                        town_with_shop) {
  does("shop",
       wire::put_user{.name = "member", .shown = {"Mia M."}, .changes = {.display_name = true}});
  does("shop",
       wire::put_user{.name = "ada", .shown = {"Ada L."}, .changes = {.display_name = true}});
  auto calls =
    std::make_shared<const wire::content_extra>(wire::content_extra{.mentions = {"ada"}});
  does("member", wire::send{hall, {}, ++counter, 0, {{}, "hey", calls}});
  does("bob", wire::read_history{hall, 1});
  BOOST_TEST(!has_received("bob", "Mia M."));
  does("bob", wire::read_history{.conversation = hall, .from = 1, .with = {wire::with_people}});
  BOOST_TEST(has_received("bob", "Mia M."));
  BOOST_TEST(!has_received("bob", "Ada L."));
}

BOOST_FIXTURE_TEST_CASE(a_connection_closes_when_its_short_token_expires, town_with_shop) {
  say(lines["shop"], 9, wire::issue_token{.name = "guest", .seconds = 10});
  auto answer = heard(lines["shop"]).at(0);
  std::string token{std::get<wire::short_token>(wire::decode_server(answer)->body).token};
  auto line = log_in("guest", token);
  pass(9s);
  BOOST_TEST(heard(line).empty());
  for (size_t tick = 0; tick < 2 * limits::session_tick_shares; ++tick)
    pass(limits::session_tick);
  auto last = heard(line).at(0);
  BOOST_TEST(std::get<wire::closing>(wire::decode_server(last)->body).why.code
             == ec::token_expired);
}

BOOST_AUTO_TEST_SUITE_END()
