#include "actors/core/net/websocket_client.hpp"

#include "actors/core/web/web_connection.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(websocket_client_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

/// A client and a node, and what is on its way between them.
struct websocket_pair {
  core::websocket_parsers of_client{core::websocket_side::client};
  core::web_commons of_node;
  core::web_rules rules{"127.0.0.1:7710", true, false, {}, {}};
  core::websocket_client client{of_client, "127.0.0.1:7710"};
  core::web_connection node{rules, of_node, "127.0.0.1", "1", 1h};
  std::vector<char> at_client;
  std::vector<char> at_node;

  bool to_node(std::string_view plain) {
    std::vector<char> sealed;
    std::vector<char> answer;
    auto taken = client.seal(plain, sealed);
    node.receive({sealed.data(), sealed.size()}, 1h, at_node, answer);
    client.open({answer.data(), answer.size()}, at_client);
    return taken;
  }

  void to_client(std::string_view plain) {
    std::vector<char> sealed;
    node.write(plain);
    node.flush(1h, sealed);
    for (auto x : sealed) // However it is cut.
      client.open({&x, 1}, at_client);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, websocket_pair)

BOOST_AUTO_TEST_CASE(what_one_says_the_other_hears) {
  BOOST_TEST(!to_node("too early"));
  BOOST_TEST(client.ready());
  std::string large(70'000, 'x');
  for (auto& text : {std::string{"hello"}, std::string(200, 'y'), large}) {
    at_node.clear();
    at_client.clear();
    BOOST_TEST(to_node(text));
    to_client(text);
    BOOST_TEST((std::string{at_node.begin(), at_node.end()} == text));
    BOOST_TEST((std::string{at_client.begin(), at_client.end()} == text));
  }
}

BOOST_AUTO_TEST_CASE(a_server_that_is_no_node_is_named) {
  std::vector<char> ignored;
  BOOST_TEST(!client.open("HTTP/1.1 404 Not Found\r\n\r\n", ignored));
  BOOST_TEST(client.why() == "the server speaks no WebSocket: HTTP/1.1 404 Not Found");
}

BOOST_AUTO_TEST_CASE(a_goodbye_is_the_end) {
  to_node("");
  std::vector<char> sealed;
  node.close(ec::stopping, sealed);
  BOOST_TEST(!client.open({sealed.data(), sealed.size()}, at_client));
  BOOST_TEST(!client.why().empty());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
