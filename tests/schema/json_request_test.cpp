#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/client_side.hpp"
#include "schema/json/request.hpp"
#include "tests/schema/samples.hpp"

#include <boost/test/unit_test.hpp>

#include <ctime>

BOOST_AUTO_TEST_SUITE(json_request_test)

using namespace parley;
using nlohmann::json;

namespace {

const wire::json_asker ada{user_of("ada"), 17};

/// The request, and the frame that its views point into.
struct read_frame {
  frame bytes;
  wire::client_frame what;

  template <class T>
  const T& as() const {
    return std::get<T>(what.body);
  }
};

read_frame read(const char* member, const json& fields) {
  read_frame result{wire::read_request(1, member, fields, ada), {}};
  result.what = *wire::decode_client(result.bytes);
  return result;
}

std::string complaint_of(const char* member, const json& fields) {
  try {
    read(member, fields);
  } catch (const wire::bad_json& wrong) {
    return wrong.what();
  }
  return {};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_message_goes_to_a_user_or_a_conversation) {
  auto to_bob = read("send", {{"to", "@bob"}, {"text", "hi"}});
  BOOST_TEST(to_bob.as<wire::send>().user == "bob");
  BOOST_TEST(to_bob.as<wire::send>().counter == 17u);
  auto to_room = read("send", {{"to", "00000000000000010000000000000002"},
                               {"text", "hi"},
                               {"counter", "18446744073709551615"},
                               {"reply_to", 3}});
  auto& send = to_room.as<wire::send>();
  BOOST_TEST((send.conversation == conversation_id{1, 2}));
  BOOST_TEST(send.counter == UINT64_MAX);
  BOOST_TEST(send.content.extra->reply_to == 3u);
}

BOOST_AUTO_TEST_CASE(the_chat_with_somebody_has_their_name) {
  auto x = read("history", {{"conversation", "@bob"}, {"limit", "20"}, {"back", "true"}});
  auto& history = x.as<wire::read_history>();
  BOOST_TEST((history.conversation == direct_conversation(user_of("ada"), user_of("bob"))));
  BOOST_TEST(history.limit == 20u); // Numbers of a URL are texts.
  BOOST_TEST(history.back);
}

BOOST_AUTO_TEST_CASE(a_time_may_be_a_date) {
  auto since = [](const json& x) {
    return read("online_times", {{"since", x}}).as<wire::read_online_times>().since;
  };
  BOOST_TEST(since(1) == 1);
  BOOST_TEST(since("1970-01-01T00:00:01Z") == 1'000'000);
  BOOST_TEST(since("1970-01-01T01:00:01.5+01:00") == 1'500'000);
  BOOST_TEST(
    complaint_of("online_times", {{"since", "yesterday"}}).starts_with("'since' must be a time"));
}

BOOST_AUTO_TEST_CASE(what_an_answer_said_is_understood_again) {
  wire::conversation last;
  last.id = {1, 2};
  last.active = 99;
  last.pinned = true;
  wire::conversations_page page{{last}, true};
  auto next = wire::to_json(wire::server_body{page}).value["next"];
  auto x = read("conversations", {{"page", next}});
  auto& asked = x.as<wire::list_conversations>();
  BOOST_TEST((asked.after == conversation_id{1, 2}));
  BOOST_TEST(asked.active == 99);
  BOOST_TEST(asked.pinned);
}

BOOST_AUTO_TEST_CASE(a_mistake_is_named) {
  BOOST_TEST(complaint_of("send", {{"to", "@bob"}, {"txt", "hi"}})
             == "one of these is required: text, kind, file, location, sealed");
  BOOST_TEST(complaint_of("send", {{"to", "@bob"}, {"text", "hi"}, {"colour", 1}})
             == "'colour' is not a known field");
  BOOST_TEST(complaint_of("send", {{"to", "@bob"}, {"text", 1}}) == "'text' must be a text, not 1");
  BOOST_TEST(complaint_of("send", {{"text", "hi"}}) == "'to' is missing");
  BOOST_TEST(complaint_of("shout", {}) == "'shout' is not a known request");
  BOOST_TEST(complaint_of("read", {{"conversation", "@bob"}, {"seq", -1}})
             == "'seq' must be a whole number from 0 to 18446744073709551615, not -1");
  BOOST_TEST(
    complaint_of("change_room",
                 {{"room", "00000000000000010000000000000002"}, {"title", "a"}, {"quiet", true}})
    == "'title' and 'quiet' cannot be used together");
}

/// Whether JSON has no words for it: it is asked for over HTTP, or never.
bool is_left_out(const wire::client_body& x) {
  auto file = std::get_if<wire::get_file>(&x);
  auto upload = std::get_if<wire::put_file>(&x);
  auto revoked = std::get_if<wire::revoke>(&x);
  return std::holds_alternative<wire::ticket_login>(x) || (file != nullptr && file->about)
         || (upload != nullptr && upload->unnamed) || (revoked != nullptr && revoked->others);
}

BOOST_AUTO_TEST_CASE(every_request_can_be_said_in_json) {
  for (auto& sample : testing::client_samples()) {
    if (is_left_out(sample.body))
      continue;
    auto [member, value] = wire::to_json(sample.body);
    BOOST_TEST_CONTEXT(member << " " << value) {
      auto bytes = wire::read_request(sample.request, member, value, ada);
      auto again = wire::to_json(wire::decode_client(bytes)->body);
      BOOST_TEST(again.member == member);
      BOOST_TEST(again.value == value);
      auto opens = std::get_if<wire::create_room>(&sample.body);
      if (opens == nullptr || !opens->open) // An older word for the same.
        BOOST_TEST((bytes.bytes() == wire::encode(sample).bytes()));
    }
  }
}

BOOST_AUTO_TEST_CASE(what_is_nested_too_deep_is_no_json) {
  auto nested = [](size_t depth) { return std::string(depth, '[') + std::string(depth, ']'); };
  BOOST_TEST(wire::parse_json(nested(10)).is_array());
  BOOST_TEST(wire::parse_json(R"(["\")" + nested(100) + R"("])").is_array());
  BOOST_CHECK_THROW(wire::parse_json(R"(["\\",)" + nested(100) + "]"), wire::bad_json);
  BOOST_CHECK_THROW(wire::parse_json(nested(100'000)), wire::bad_json);
  BOOST_CHECK_THROW(wire::parse_json("{\"a\": \"\\"), wire::bad_json);
}

// The processor time of this process, of which other programs take nothing. A parser that scans
// the list again for each object needs hundreds of times more.
BOOST_AUTO_TEST_CASE(a_list_of_objects_costs_about_as_much_as_one_of_lists) {
  auto cost_of = [](const std::string& item) {
    auto text = "[" + item;
    for (int i = 0; i < 20'000; ++i)
      text += "," + item;
    auto before = std::clock();
    BOOST_TEST(wire::parse_json(text + "]").size() == 20'001u);
    return std::clock() - before;
  };
  BOOST_TEST(cost_of("{}") < 20 * cost_of("[]") + CLOCKS_PER_SEC / 100);
}

BOOST_AUTO_TEST_CASE(every_answer_can_be_read_again) {
  for (auto& sample : testing::server_samples()) {
    auto [member, value] = wire::to_json(sample.body);
    json said{{std::string{member}, value}, {"id", sample.request}};
    BOOST_TEST_CONTEXT(said) {
      auto bytes = wire::read_answer(said);
      auto read = wire::decode_server(bytes);
      BOOST_REQUIRE(read.has_value());
      BOOST_TEST(read->request == sample.request);
      BOOST_TEST(wire::to_json(read->body).value == value);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()
