#include "tools/client/token_store.hpp"

#include "schema/identity.hpp"
#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

BOOST_AUTO_TEST_SUITE(token_store_test)

using namespace parley;
using client::token_store;

namespace {

const std::string ours(16, 'o');
const std::string theirs(16, 't');

const std::string token(32, 'x');

struct fixture {
  testing::temp_dir dir;

  token_store open(const std::string& connect, const std::string& device = "cli") {
    return token_store{{dir.path(), "ada", device, parse_addresses(connect, client_port)}};
  }

  static client::node_identity node(const std::string& at, const std::string& deployment = ours) {
    return {*parse_address(at), deployment};
  }

  /// As a program that logged in by password.
  void log_in(const std::string& connect, const client::node_identity& at) {
    open(connect).accepted(at, token);
  }

  /// "trusted", "to be proved", or "none".
  std::string way_to(const std::string& connect, const client::node_identity& at) {
    auto offers = open(connect).tokens_for(at);
    if (offers.empty())
      return "none";
    BOOST_TEST(offers.front().token == token);
    return offers.front().trusted ? "trusted" : "to be proved";
  }

  void keep_as_before(const std::string& list) {
    std::ofstream{dir.path() / ("ada@" + list + ".cli.token")} << to_hex(token) << "\n";
  }

  size_t files() const {
    auto begin = std::filesystem::directory_iterator{dir.path()};
    return static_cast<size_t>(std::distance(begin, {}));
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_token_goes_where_it_came_from) {
  log_in("a:1", node("a:1"));
  BOOST_TEST(way_to("a:1", node("a:1")) == "trusted");
  BOOST_TEST(way_to("a:1", node("a:1", "")) == "trusted"); // An older node, after a downgrade.
  BOOST_TEST(open("a:1", "listen").tokens_for(node("a:1")).empty());
}

BOOST_AUTO_TEST_CASE(a_token_goes_where_one_list_has_an_address_that_it_came_from) {
  log_in("a:1", node("a:1"));
  BOOST_TEST(way_to("a:1,b:1", node("b:1")) == "trusted");
  BOOST_TEST(way_to("b:1,a:1", node("b:1", "")) == "trusted");
}

BOOST_AUTO_TEST_CASE(elsewhere_a_node_has_to_prove_that_it_knows_the_token) {
  log_in("a:1", node("a:1"));
  BOOST_TEST(way_to("b:1", node("b:1")) == "to be proved"); // Anybody can say to be ours.
  BOOST_TEST(way_to("b:1", node("b:1", "")) == "none");
  BOOST_TEST(way_to("b:1", node("b:1", theirs)) == "none");
}

BOOST_AUTO_TEST_CASE(a_token_goes_to_nodes_that_its_deployment_named) {
  log_in("a:1", node("a:1"));
  auto store = open("a:1");
  auto names = [](client::node_identity x, const std::string& other) {
    x.others = {*parse_address(other)};
    return x;
  };
  store.named(names(node("x:1"), "y:1")); // Who says to be ours may send us anywhere.
  BOOST_TEST(!store.tokens_for(node("y:1")).front().trusted);
  store.named(names(node("a:1"), "b:1"));
  BOOST_TEST(store.tokens_for(node("b:1")).front().trusted);
  store.accepted(node("b:1"), token);
  BOOST_TEST(way_to("b:1", node("b:1")) == "trusted"); // From now on.
}

// As when the one in the list sends its client on to the user's home, which cannot prove anything.
BOOST_AUTO_TEST_CASE(a_new_token_goes_to_the_nodes_that_its_giver_names) {
  auto home = node("home:1", "");
  home.others = {*parse_address("a:1")};
  open("a:1").accepted(home, token);
  BOOST_TEST(way_to("a:1", node("a:1", "")) == "trusted");
}

BOOST_AUTO_TEST_CASE(another_node_at_the_address_neither_gets_nor_ends_a_token) {
  log_in("a:1", node("a:1"));
  BOOST_TEST(way_to("a:1", node("a:1", theirs)) == "none");
  const std::string other(32, 'y');
  open("a:1").accepted(node("a:1", theirs), other);
  BOOST_TEST(open("a:1").tokens_for(node("a:1", theirs)).front().token == other);
  BOOST_TEST(way_to("a:1", node("a:1")) == "trusted");
}

BOOST_AUTO_TEST_CASE(tokens_of_releases_before_go_on_working_and_move) {
  keep_as_before("a:1,b:1");
  BOOST_TEST(way_to("a:1,b:1", node("a:1")) == "trusted");
  BOOST_TEST(way_to("b:1", node("b:1")) == "trusted");
  BOOST_TEST(way_to("c:1", node("c:1")) == "to be proved");
  log_in("a:1,b:1", node("a:1"));
  BOOST_TEST(files() == 1u);
  BOOST_TEST(std::filesystem::exists(dir.path() / ("ada@" + to_hex(ours) + ".cli.token")));
  BOOST_TEST(way_to("b:1", node("b:1")) == "trusted");
}

BOOST_AUTO_TEST_CASE(a_long_list_makes_no_long_name) {
  std::string list = "a:1";
  for (auto i = 0; i < 100; ++i)
    list += ",node-" + std::to_string(i) + ".example.org:7710";
  log_in(list, node("a:1", ""));
  BOOST_TEST(way_to(list, node("node-99.example.org:7710", "")) == "trusted");
}

BOOST_AUTO_TEST_CASE(a_refused_token_is_gone_only_if_its_own_deployment_refused_it) {
  keep_as_before("a:1");
  open("a:1").refused(node("a:1"), token); // Of whom it is, is not known.
  BOOST_TEST(files() == 1u);
  log_in("a:1", node("a:1"));
  auto store = open("a:1");
  store.refused(node("a:1"), token);
  BOOST_TEST(store.tokens_for(node("a:1")).empty());
  BOOST_TEST(files() == 0u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
