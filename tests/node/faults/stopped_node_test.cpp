#include "tests/support/ctl.hpp"
#include "tests/support/device.hpp"
#include "tests/support/refusal.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <map>
#include <sstream>

// What parleyctl finds in the directory of a real node that is stopped.

BOOST_AUTO_TEST_SUITE(stopped_node_test)

using namespace parley;
using namespace parley::testing;

namespace {

namespace fs = std::filesystem;

/// All that a directory has, and when it was changed.
std::map<std::string, std::pair<std::string, fs::file_time_type>>
everything_in(const fs::path& dir) {
  std::map<std::string, std::pair<std::string, fs::file_time_type>> result;
  for (auto& x : fs::recursive_directory_iterator{dir})
    result[x.path()] = {x.is_regular_file() ? read_file(x.path()) : "", x.last_write_time()};
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_stopped_node_is_looked_into_and_left_as_it_was) {
  node_process node;
  auto ada = import_person(node, "ada");
  import_person(node, "bob");
  for (int i = 1; i <= 30; ++i)
    ada.text_stored("bob", "message " + std::to_string(i));
  node.kill(); // So that most is in the log.
  auto before = everything_in(node.data_dir());
  auto stats = ctl_offline_json({"store", "stats", node.data_dir()});
  BOOST_TEST(stats["users"] == 3); // And the service.
  BOOST_TEST(stats["direct_chats"] == 1);
  BOOST_TEST(stats["messages"] == 30);
  auto dump = ctl_offline({"store", "dump", node.data_dir(), "bob,ada"});
  BOOST_TEST(dump.status == 0);
  std::istringstream lines{dump.out};
  std::vector<nlohmann::json> found;
  for (std::string line; std::getline(lines, line);)
    found.push_back(nlohmann::json::parse(line));
  BOOST_REQUIRE(found.size() == 1u + 2u + 30u);
  BOOST_TEST(found[0]["type"] == "conversation");
  BOOST_TEST(found[1]["type"] == "member");
  BOOST_TEST(found[32]["text"] == "message 30");
  BOOST_TEST(found[32]["seq"] == 30);
  auto check = ctl_offline({"store", "check", node.data_dir()});
  BOOST_TEST(check.status == 0, check.out + check.err);
  BOOST_TEST((everything_in(node.data_dir()) == before));
  node.start();
  ada.reconnect(node);
  BOOST_TEST(ada.history(ada.with("bob")).size() == 30u);
}

BOOST_AUTO_TEST_CASE(what_cannot_be_looked_into_is_refused_in_a_line) {
  node_process node;
  temp_dir place;
  auto& dir = node.data_dir();
  BOOST_TEST(refused(ctl_offline({"store", "stats", dir}), "is used by a node; stop that first"));
  node.kill();
  BOOST_TEST(refused(ctl_offline({"store", "check", place.path()}), "holds no Parley store"));
  BOOST_TEST(refused(ctl_offline({"store", "dump", dir, "ada"}), "is not a conversation id", 2));
  BOOST_TEST(
    refused(ctl_offline({"store", "dump", dir, "ada,bob"}), "has no conversation ada,bob"));
  std::ofstream{dir / "rocksdb" / "CURRENT"} << "nonsense";
  BOOST_TEST(refused(ctl_offline({"store", "check", dir}), "restore a backup"));
}

BOOST_AUTO_TEST_CASE(every_command_has_help) {
  for (auto& words : {std::vector<std::string>{"backup"},
                      {"backup", "create"},
                      {"backup", "list"},
                      {"backup", "verify"},
                      {"backup", "restore"},
                      {"store"},
                      {"store", "stats"},
                      {"store", "check"},
                      {"store", "dump"}}) {
    auto asked = words;
    asked.emplace_back("--help");
    auto x = ctl_offline(asked);
    BOOST_TEST(x.status == 0);
    BOOST_TEST(x.out.find(words.back()) != std::string::npos, x.out);
  }
}

BOOST_AUTO_TEST_SUITE_END()
