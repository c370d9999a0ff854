#include "schema/json/json.hpp"

#include "schema/codec.hpp"
#include "schema/json/words.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(json_test)

using namespace parley;
using nlohmann::json;

namespace {

/// Written by ada's first device.
wire::message message_with(wire::message_body body) {
  return {{1, 2}, 3, 2, 1'700'000'000'000'000, {4, 5}, "ada", {6}, UINT64_MAX, std::move(body)};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_message_has_its_place_and_who_wrote_it) {
  BOOST_TEST(
    (to_json(message_with(wire::content{{}, "hello"}))
     == json{{"type", "message"},
             {"conversation", "00000000000000010000000000000002"},
             {"seq", 3},
             {"ordinal", 2},
             {"time", 1'700'000'000'000'000},
             {"sender", "ada"},
             {"sender_id", "00000000000000040000000000000005"},
             {"client_id", {{"device", "0000000000000006"}, {"counter", "18446744073709551615"}}},
             {"text", "hello"}}));
}

BOOST_AUTO_TEST_CASE(an_event_is_said_for_people_and_for_programs) {
  wire::event event{wire::event_kind::access_changed, {}};
  event.access = wire::room_access::closed;
  auto x = to_json(message_with(event));
  BOOST_TEST(x["event"] == "entrance");
  BOOST_TEST(x["event_kind"] == "access_changed");
  BOOST_TEST(x["access"] == "by invitation");
  BOOST_TEST(x["access_kind"] == "closed");
}

BOOST_AUTO_TEST_CASE(a_mute_without_end_is_a_word) {
  wire::conversation x;
  x.muted_until = wire::for_ever;
  BOOST_TEST(to_json(x)["muted_until"] == "forever");
  x.muted_until = 17;
  BOOST_TEST(to_json(x)["muted_until"] == 17);
}

BOOST_AUTO_TEST_CASE(a_kind_of_a_newer_node_is_unknown) {
  BOOST_TEST(wire::name_of(static_cast<wire::event_kind>(999)) == "unknown");
  BOOST_TEST(wire::phrase_of(static_cast<wire::event_kind>(999)) == "changed");
}

BOOST_AUTO_TEST_SUITE_END()
