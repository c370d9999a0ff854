#include "tools/client/client.hpp"

#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "tests/tools/scripted_node.hpp"

#include <boost/test/unit_test.hpp>

// The client library, without a node.

BOOST_AUTO_TEST_SUITE(client_test)

using namespace parley;

namespace {

struct nobody final : client::events {};

} // namespace

// A node would end the connection, each time that it comes.
BOOST_AUTO_TEST_CASE(refuses_at_once_what_no_node_takes) {
  asio::io_context context;
  nobody hears;
  client::client ada{context, {.nodes = {{"127.0.0.1", 1}}, .name = "ada"}, hears};
  const conversation_id room{1, 2};
  std::string text(limits::text_bytes + 1, 'x');
  BOOST_TEST((ada.send(room, {{}, text}).code == ec::too_large));
  BOOST_TEST((ada.edit(room, 1, {{}, text}).code == ec::too_large));
  std::string name(limits::frame_bytes, 'x');
  wire::content_extra extra{wire::file{name, {}, 1, {}}};
  wire::content with_file{{}, {}, std::make_shared<const wire::content_extra>(std::move(extra))};
  BOOST_TEST((ada.send(room, with_file).code == ec::too_large));
  BOOST_TEST((ada.send_to("bob", {{}, "hello"}).code == ec::none));
  BOOST_TEST(ada.unacknowledged() == 1u);
}

BOOST_AUTO_TEST_CASE(keeps_to_the_limits_that_a_node_names) {
  asio::io_context context;
  testing::scripted_node node{context};
  nobody hears;
  client::client ada{context, {.nodes = {node.where()}, .name = "ada", .token = "token"}, hears};
  ada.start();
  node.welcome.max_text_bytes = 3;
  node.let_in();
  BOOST_TEST((ada.send_to("bob", {{}, "hey"}).code == ec::none));
  BOOST_TEST((ada.send_to("bob", {{}, "hello"}).code == ec::too_large));
}

BOOST_AUTO_TEST_SUITE_END()
