#include "schema/cluster_settings.hpp"

#include "schema/admin.hpp"
#include "schema/identity.hpp"
#include "tests/schema/hex.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(webhook_test)

using namespace parley;
using namespace parley::testing;

namespace {

webhook with_every_field() {
  webhook result{{1},  "http://x", true, {"room.*"}, {{2, 3}}, {"ada"}, {"order"}, true, "a/b",
                 true, true,       true, 4,          "new",    "old",   5,         6,    7};
  result.settle();
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_pattern_names_one_type_a_family_or_all) {
  BOOST_TEST(events_named("user.away") == set_of(event_type::user_away));
  BOOST_TEST(events_named("reaction.*")
             == set_of(event_type::reaction_added, event_type::reaction_removed));
  BOOST_TEST(events_named("*") == set_of(event_type::message_created, event_type::timer_refused));
  BOOST_TEST(events_named("deployment.*") == set_of(event_type::deployment_restored));
  BOOST_TEST(events_named("poll.*") == set_of(event_type::poll_voted));
  for (auto wrong : {"", "message", "message.", "mess*", "nothing.*"})
    BOOST_TEST(events_named(wrong) == 0u);
}

// DO NOT CHANGE: these bytes are on disk.
BOOST_AUTO_TEST_CASE(golden_bytes_of_the_webhooks) {
  std::string list = "010000006f000000 0400000005000800 0100000000000000 1f00000004000000 "
                     "0500000000000000 0600000000000000 0700000000000000 1d0000004a000000 "
                     "210000000e000000 2500000017000000 2d0000000e000000 310000000e000000 "
                     "3500000022000000 350000001a000000 350000001a000000 687474703a2f2f78 "
                     "0000000000000000 010000003a000000 726f6f6d2e2a0000 0400000002000000 "
                     "0200000000000000 0300000000000000 0100000022000000 6164610000000000 "
                     "0100000032000000 6f72646572000000 612f620000000000 6e65770000000000 "
                     "6f6c640000000000";
  auto bytes = encode(cluster_settings{8, {9}, {with_every_field()}, 10});
  frame before_feeds{testing::bytes_in("0000000021000000 0000000003000100 0800000000000000 "
                                       "0900000000000000 0a00000000000000 "
                                       + list)};
  BOOST_TEST(hex(encode(*decode_settings(before_feeds.bytes())).bytes()) == hex(bytes.bytes()));
  BOOST_TEST(decode_settings(bytes.bytes())->restored == 10);
  auto of_0_2_0 = "0000000020000000 0000000002000100 0800000000000000 0900000000000000 " + list;
  std::erase(of_0_2_0, ' ');
  auto released = decode_settings(frame{*from_hex(of_0_2_0)}.bytes());
  BOOST_TEST((released->webhooks.at(0) == with_every_field() && released->restored == 0));
}

BOOST_AUTO_TEST_CASE(golden_bytes_of_places) {
  std::vector<webhook_place> places{{{1}, 2, 3, 4, 5, 6, 7}};
  std::string numbers = "0100000000000000 0200000000000000 0300000000000000 0400000000000000 "
                        "0500000000000000";
  auto bytes = encode(places);
  BOOST_TEST(hex(bytes.bytes())
             == "000000000b000000 0000000000000100 0100000047000000 0400000007000100 " + numbers
                  + " 0600000000000000 0700000000000000 0000000000000000");
  frame of_0_3_0{
    testing::bytes_in("000000000a000000 0000000000000100 010000003f000000 0400000007000000 "
                      + numbers + " 0600000000000000 0700000000000000")};
  BOOST_TEST((decode_places(of_0_3_0.bytes()) == places));
  BOOST_TEST((decode_places(bytes.bytes()) == places));
  frame of_0_2_0{testing::bytes_in(
    "0000000008000000 0000000000000100 010000002f000000 0400000005000000 " + numbers)};
  BOOST_TEST((decode_places(of_0_2_0.bytes()) == std::vector<webhook_place>{{{1}, 2, 3, 4, 5}}));
}

BOOST_AUTO_TEST_CASE(golden_bytes_of_an_event) {
  stored_event event{event_type::user_away, 2, {{"user", "ada"}}, 422, 3};
  std::string numbers = "1700a60100000000 0200000000000000 0300000000000000 ";
  std::string facts = "0100000042030000 000000000c000000 0000000002000100 "
                      "0000000000000000 0600000000000000 010000002f000000 0400000002000300 "
                      "0100000000000000 0000000000000000 090000002a000000 0900000022000000 "
                      "0000000000000000 7573657200000000 6164610000000000";
  frame of_0_4_0{testing::bytes_in("0000000012000000 0000000003000100 " + numbers + facts)};
  BOOST_TEST(encode(*decode_stored_event(of_0_4_0.bytes())).bytes() == encode(event).bytes());
  event.timer = 5;
  auto bytes = encode(event);
  BOOST_TEST(hex(bytes.bytes())
             == "0000000013000000 0000000004000100 " + numbers + "0500000000000000 " + facts);
  BOOST_TEST(encode(*decode_stored_event(bytes.bytes())).bytes() == bytes.bytes());
}

BOOST_AUTO_TEST_CASE(commands_keep_their_fields_between_nodes) {
  auto there_and_back = []<class T>(const T& x) {
    auto bytes = admin::encode(admin::request{1, admin::give_command{admin::every_shard{}, x}});
    return std::get<T>(std::get<admin::give_command>(admin::decode_request(bytes)->body).what);
  };
  auto change = there_and_back(change_webhook{change_webhook::verb::replay, with_every_field(), 3});
  BOOST_TEST((change.what == change_webhook::verb::replay && change.sets == 3));
  BOOST_TEST((change.values == with_every_field()));
  auto asked = there_and_back(ask_dispatcher{ask_dispatcher::verb::listen, {1}, {{2, 503}}});
  BOOST_TEST((asked.id.value == 1 && asked.answers.at(0).request == 2));
  BOOST_TEST(asked.answers.at(0).status == 503);
  BOOST_TEST(there_and_back(dead_letters{{1}, true}).again);
  BOOST_TEST(there_and_back(copy_webhooks{4}).version == 4u);
  BOOST_TEST(there_and_back(check_key{"token"}).token == "token");
}

BOOST_AUTO_TEST_SUITE_END()
