#include "actors/core/session/request_check.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/record.hpp"

#include <boost/test/unit_test.hpp>

#include <limits>
#include <string>

BOOST_AUTO_TEST_SUITE(request_check_test)

using namespace parley;

namespace {

ec checked(const wire::client_body& x) {
  return core::check_request(x).code;
}

wire::send text(std::string_view body) {
  return {{1, 1}, {}, 1, 0, {{}, body, {}}};
}

wire::send with(wire::content_extra x) {
  auto result = text("");
  result.content.extra = std::make_shared<const wire::content_extra>(std::move(x));
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_text_is_utf8_and_not_empty_and_not_too_long) {
  std::string longest(limits::text_bytes, 'x');
  BOOST_TEST((checked(text(longest)) == ec::none));
  BOOST_TEST((checked(text(longest + "x")) == ec::too_large));
  BOOST_TEST((checked(text("")) == ec::bad_text));
  BOOST_TEST((checked(text("\xc3")) == ec::bad_text));
}

// A session would take it for no ticket, and allow everything.
BOOST_AUTO_TEST_CASE(a_ticket_for_no_message_is_refused) {
  BOOST_TEST((checked(wire::ticket_login{"ada", {1}, {{1, 2}, 1}, 0, {}}) == ec::none));
  BOOST_TEST(
    (checked(wire::ticket_login{"ada", {1}, {{1, 2}, 0}, 0, {}}) == ec::wrong_credentials));
}

BOOST_AUTO_TEST_CASE(who_is_over_a_limit_is_told_which_and_what_it_is) {
  auto words = [](const wire::client_body& x) { return core::check_request(x).text; };
  std::string long_text(limits::text_bytes + 1, 'x');
  BOOST_TEST(words(text(long_text)) == "at most 16384 bytes in a message");
  BOOST_TEST(words(wire::create_room{1, long_text, {}})
             == "at most 256 bytes in the title of a room");
  BOOST_TEST(words(text("hello")) == "");
}

BOOST_AUTO_TEST_CASE(a_composed_content_holds_no_other_one) {
  BOOST_TEST((checked(with({.nested = true})) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(no_client_marks_a_text_as_interrupted) {
  auto marked = with({.interrupted = true});
  BOOST_TEST((checked(marked) == ec::malformed));
  for (auto step : {wire::grow_step::piece, wire::grow_step::end})
    BOOST_TEST((checked(wire::grow{{1, 2}, {}, 7, step, 0, marked.content}) == ec::malformed));
  wire::revision edit{1, wire::revision_kind::edit, marked.content};
  BOOST_TEST((checked(wire::revise{{1, 2}, 1, 0, edit}) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(a_piece_has_whole_characters_and_fits_into_a_message) {
  auto piece = [](uint32_t offset, wire::content what) {
    return checked(wire::grow{{1, 2}, {}, 7, wire::grow_step::piece, offset, std::move(what)});
  };
  BOOST_TEST((piece(0, {}) == ec::none));
  BOOST_TEST((piece(limits::text_bytes - 1, {{}, "x"}) == ec::none));
  BOOST_TEST((piece(limits::text_bytes, {{}, "x"}) == ec::too_large));
  BOOST_TEST((piece(UINT32_MAX, {{}, "x"}) == ec::too_large));
  BOOST_TEST((piece(0, {{}, "\xc3"}) == ec::bad_text));
  BOOST_TEST((piece(0, {"poll", "x"}) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(a_custom_body_may_be_anything) {
  auto x = text("\xc3");
  x.content.kind = "game/move";
  BOOST_TEST((checked(x) == ec::none));
  x.content.kind = "\xc3";
  BOOST_TEST((checked(x) == ec::bad_text));
}

BOOST_AUTO_TEST_CASE(a_send_counts_from_one) {
  auto x = text("hello");
  x.counter = 0;
  BOOST_TEST((checked(x) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(names_are_names_and_not_too_many) {
  std::vector<std::string_view> many(limits::names_per_request, "bob");
  BOOST_TEST((checked(wire::invite{{1, 1}, many}) == ec::none));
  many.push_back("bob");
  BOOST_TEST((checked(wire::invite{{1, 1}, many}) == ec::too_large));
  BOOST_TEST((checked(wire::kick{{1, 1}, {"not a name"}}) == ec::bad_name));
}

BOOST_AUTO_TEST_CASE(a_location_is_on_earth) {
  BOOST_TEST((checked(with({.thing = wire::location{52.5, 13.4, "Berlin"}})) == ec::none));
  BOOST_TEST((checked(with({.thing = wire::location{91, 0, ""}})) == ec::malformed));
  auto nowhere = std::numeric_limits<double>::quiet_NaN();
  BOOST_TEST((checked(with({.thing = wire::location{0, nowhere, ""}})) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(a_room_may_not_lose_its_title) {
  wire::change_room x;
  x.what = wire::room_change::title;
  BOOST_TEST((checked(x) == ec::bad_text));
  x.what = wire::room_change::announcement;
  BOOST_TEST((checked(x) == ec::none));
}

BOOST_AUTO_TEST_CASE(greetings_and_remarks_are_utf8_and_not_too_long) {
  using how = wire::contact_change;
  std::string greeting(limits::greeting_bytes, 'x');
  std::string remark(limits::remark_bytes, 'x');
  BOOST_TEST((checked(wire::change_contact{"bob", how::request, greeting}) == ec::none));
  BOOST_TEST((checked(wire::change_contact{"bob", how::request, ""}) == ec::none));
  BOOST_TEST((checked(wire::change_contact{"bob", how::remark, remark}) == ec::none));
  greeting += "x";
  remark += "x";
  BOOST_TEST((checked(wire::change_contact{"bob", how::request, greeting}) == ec::too_large));
  BOOST_TEST((checked(wire::change_contact{"bob", how::remark, remark}) == ec::too_large));
  BOOST_TEST((checked(wire::change_contact{"bob", how::request, "\xc3"}) == ec::bad_text));
  BOOST_TEST((checked(wire::change_contact{"no name", how::block}) == ec::bad_name));
}

BOOST_AUTO_TEST_CASE(a_list_is_of_a_known_kind_and_a_mute_ends_after_1970) {
  wire::list_conversations x;
  x.which = wire::conversation_list::hidden;
  BOOST_TEST((checked(x) == ec::none));
  x.which = static_cast<wire::conversation_list>(3);
  BOOST_TEST((checked(x) == ec::malformed));
  wire::change_conversation y{{}, wire::conversation_change::mute, false, wire::for_ever};
  BOOST_TEST((checked(y) == ec::none));
  y.until = -1;
  BOOST_TEST((checked(y) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(what_a_device_says_of_itself_is_short_text_and_a_kind_that_there_is) {
  using kind = wire::device_kind;
  auto login = [](kind what, std::string_view label) {
    return checked(wire::login{"ada", {}, "token", {}, what, label});
  };
  std::string longest(limits::device_label_bytes, 'x');
  BOOST_TEST((login(kind::bot, longest) == ec::none));
  BOOST_TEST((login(kind::bot, longest + "x") == ec::too_large));
  BOOST_TEST((login(kind::bot, "\xff") == ec::bad_text));
  BOOST_TEST((login(kind{5}, {}) == ec::malformed));
  std::vector<uint64_t> all(2 * limits::devices_per_user);
  BOOST_TEST((checked(wire::revoke{all}) == ec::none));
  all.push_back(1);
  BOOST_TEST((checked(wire::revoke{all}) == ec::too_large));
}

BOOST_AUTO_TEST_CASE(what_is_searched_for_is_short_text) {
  std::string text(limits::search_bytes, 'x');
  BOOST_TEST((checked(wire::search{{1, 2}, text}) == ec::none));
  BOOST_TEST((checked(wire::search{{1, 2}, text + "x"}) == ec::too_large));
  BOOST_TEST((checked(wire::search{{1, 2}, ""}) == ec::bad_text));
  BOOST_TEST((checked(wire::search{{1, 2}, "\xff"}) == ec::bad_text));
}

BOOST_AUTO_TEST_CASE(a_broadcast_is_plain) {
  auto with = [](wire::content_extra extra) {
    return wire::broadcast{
      1, 0, {{}, "to all", std::make_shared<const wire::content_extra>(std::move(extra))}};
  };
  BOOST_TEST((core::check_request(wire::broadcast{1, 0, {{}, "to all"}}) == ec::none));
  BOOST_TEST((core::check_request(wire::broadcast{0, 0, {{}, "to all"}}) == ec::malformed));
  BOOST_TEST((core::check_request(wire::broadcast{1, 0, {{}, ""}}) == ec::bad_text));
  BOOST_TEST((core::check_request(with({.reply_to = 1})) == ec::unsupported));
  BOOST_TEST((core::check_request(with({.mentions = {"bob"}})) == ec::unsupported));
  BOOST_TEST((core::check_request(with({wire::location{1, 2, "here"}})) == ec::none));
  BOOST_TEST(
    (core::check_request(with({wire::file{"a.png", "", 7, "a hash of thirty-two bytes ....."}}))
     == ec::unsupported));
}

BOOST_AUTO_TEST_CASE(notices_are_of_one_shard_that_there_is) {
  BOOST_TEST((core::check_request(wire::read_notices{63, 0}) == ec::none));
  BOOST_TEST((core::check_request(wire::read_notices{64, 0}) == ec::malformed));
  user_id one{1, 1};
  user_id far{uint64_t{9} << 58, 1};
  BOOST_TEST(
    (core::check_request(wire::confirm_notices{{{1, one, {}}, {2, one, {}}}}) == ec::none));
  BOOST_TEST(
    (core::check_request(wire::confirm_notices{{{1, one, {}}, {2, far, {}}}}) == ec::malformed));
  BOOST_TEST((core::check_request(wire::confirm_notices{}) == ec::none));
}

BOOST_AUTO_TEST_CASE(nothing_is_kept_for_longer_than_a_century_but_for_ever) {
  wire::change_room what{{1, 1}, wire::room_change::keep};
  BOOST_TEST((core::check_request(what) == ec::none));
  what.keep = {limits::retention_seconds_max, UINT64_MAX};
  BOOST_TEST((core::check_request(what) == ec::none));
  ++what.keep.seconds;
  BOOST_TEST((core::check_request(what) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(a_profile_is_short_text) {
  std::string name(limits::display_name_bytes, 'x');
  std::string avatar(limits::avatar_bytes, 'x');
  BOOST_TEST((checked(wire::set_profile{name, avatar}) == ec::none));
  BOOST_TEST((checked(wire::set_profile{}) == ec::none));
  BOOST_TEST((checked(wire::set_profile{name + "x"}) == ec::too_large));
  BOOST_TEST((checked(wire::set_profile{name, avatar + "x"}) == ec::too_large));
  BOOST_TEST((checked(wire::set_profile{"\xff"}) == ec::bad_text));
  BOOST_TEST((checked(wire::set_profile{"x", "\xff"}) == ec::bad_text));
  BOOST_TEST((checked(wire::ask_profile{"no name"}) == ec::bad_name));
}

BOOST_AUTO_TEST_CASE(online_times_are_of_somebody_and_from_earlier_to_later) {
  BOOST_TEST((checked(wire::read_online_times{{}, 5, 5}) == ec::none));
  BOOST_TEST((checked(wire::read_online_times{"bob", 5, 0}) == ec::none));
  BOOST_TEST((checked(wire::read_online_times{"no name"}) == ec::bad_name));
  BOOST_TEST((checked(wire::read_online_times{{}, 5, 4}) == ec::malformed));
  BOOST_TEST((checked(wire::read_online_times{{}, -1, 4}) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(presence_is_asked_of_names_and_shown_to_some_that_there_are) {
  using wish = wire::presence_wish;
  BOOST_TEST((checked(wire::ask_presence{{}, wish::ask}) == ec::none));
  BOOST_TEST((checked(wire::ask_presence{{"bob"}, wish::unwatch}) == ec::none));
  BOOST_TEST((checked(wire::ask_presence{{"bob"}, wish{3}}) == ec::malformed));
  BOOST_TEST((checked(wire::ask_presence{{"no name"}, wish::ask}) == ec::bad_name));
  std::vector<std::string_view> names(limits::names_per_request + 1, "bob");
  BOOST_TEST((checked(wire::ask_presence{names, wish::ask}) == ec::too_large));
  wire::set_presence shown{wire::presence_change::visibility, wire::visibility::nobody};
  BOOST_TEST((checked(shown) == ec::none));
  shown.visibility = wire::visibility{3};
  BOOST_TEST((checked(shown) == ec::malformed));
}

BOOST_AUTO_TEST_SUITE_END()
