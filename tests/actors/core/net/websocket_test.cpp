#include "actors/core/net/websocket.hpp"

#include "tests/support/websocket_frames.hpp"

#include <boost/test/data/monomorphic.hpp>
#include <boost/test/data/test_case.hpp>
#include <boost/test/unit_test.hpp>

// The rules of RFC 6455 that concern a server, by section.

BOOST_AUTO_TEST_SUITE(websocket_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct websocket_fixture {
  core::websocket_parsers parsers;
  core::websocket socket{parsers};
  std::vector<char> heard;
  std::vector<char> sealed;

  bool hear(std::string_view bytes) {
    return socket.open(bytes, heard, sealed);
  }

  std::string plain() const {
    return {heard.begin(), heard.end()};
  }

  std::string answer() {
    std::string result{sealed.begin(), sealed.end()};
    sealed.clear();
    return result;
  }

  /// The code with which it closed; 0 if it did not.
  unsigned code() {
    auto said = answer();
    auto closed = said.size() >= 4 && said[0] == '\x88';
    return closed ? static_cast<uint8_t>(said[2]) << 8 | static_cast<uint8_t>(said[3]) : 0;
  }
};

struct broken_rule {
  const char* name;
  std::string frame;

  friend std::ostream& operator<<(std::ostream& to, const broken_rule& x) {
    return to << x.name;
  }
};

const std::vector<broken_rule> broken{
  {"5.1: no mask", {"\x82\x01x", 3}},
  {"5.2: a reserved bit", client_frame(0xc2, "x")},
  {"5.2: an opcode that means nothing", client_frame(0x83, "x")},
  {"5.4: a continuation of nothing", client_frame(0x80, "x")},
  {"5.4: a new message within another", client_frame(0x02, "x") + client_frame(0x82, "y")},
  {"5.5: a control frame in parts", client_frame(0x09, "x")},
  {"5.5: a control frame that is too long", client_frame(0x89, std::string(126, 'x'))},
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, websocket_fixture)

BOOST_AUTO_TEST_CASE(a_message_is_the_same_wherever_its_bytes_are_split) {
  for (size_t size : {0, 1, 5, 125, 126, 127, 300}) {
    std::string payload;
    while (payload.size() < size)
      payload += static_cast<char>(payload.size());
    auto bytes = client_frame(0x82, payload) + client_frame(0x82, "next");
    for (size_t split = 1; split <= bytes.size(); ++split, heard.clear()) {
      BOOST_REQUIRE(hear(bytes.substr(0, split)) && hear(bytes.substr(split)));
      BOOST_TEST_REQUIRE(plain() == payload + "next");
    }
  }
}

BOOST_AUTO_TEST_CASE(binary_messages_are_a_stream_of_bytes) {
  auto bytes = client_frame(0x82, "ab") + client_frame(0x02, "cd") + client_frame(0x00, "")
               + client_frame(0x80, "ef") + client_frame(0x82, std::string(70'000, 'x'));
  for (size_t part : {size_t{1}, size_t{1000}, bytes.size()}) {
    heard.clear();
    for (size_t at = 0; at < bytes.size(); at += part)
      BOOST_REQUIRE(hear(std::string_view{bytes}.substr(at, part)));
    BOOST_TEST(plain() == "abcdef" + std::string(70'000, 'x'));
  }
  BOOST_TEST(answer().empty());
}

BOOST_AUTO_TEST_CASE(a_ping_is_answered_with_its_text_also_within_a_message) {
  BOOST_TEST(
    hear(client_frame(0x02, "ab") + client_frame(0x89, "Hello") + client_frame(0x80, "c")));
  BOOST_TEST(answer() == "\x8a\x05Hello"); // RFC 6455, 5.7
  BOOST_TEST(plain() == "abc");
}

BOOST_AUTO_TEST_CASE(a_goodbye_is_answered_with_its_code) {
  BOOST_TEST(!hear(client_frame(0x88, "\x03\xe8")));
  BOOST_TEST(code() == 1000u);
}

BOOST_DATA_TEST_CASE(who_breaks_a_rule_is_told_so, boost::unit_test::data::make(broken)) {
  BOOST_TEST(!hear(sample.frame));
  BOOST_TEST(code() == 1002u);
}

BOOST_AUTO_TEST_CASE(text_is_not_understood_here) {
  BOOST_TEST(!hear(client_frame(0x81, "Hello")));
  BOOST_TEST(code() == 1003u);
  BOOST_TEST(heard.empty());
}

BOOST_AUTO_TEST_CASE(what_is_sent_has_the_shortest_size_and_no_mask) {
  std::vector<char> out;
  auto header = [&](size_t size) {
    out.clear();
    socket.seal(std::string(size, 'x'), out);
    return std::string{out.begin(), out.end() - static_cast<ptrdiff_t>(size)};
  };
  BOOST_TEST(header(125) == "\x82\x7d");
  BOOST_TEST(header(126) == std::string("\x82\x7e\x00\x7e", 4));
  BOOST_TEST(header(65'536) == std::string("\x82\x7f\x00\x00\x00\x00\x00\x01\x00\x00", 10));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
