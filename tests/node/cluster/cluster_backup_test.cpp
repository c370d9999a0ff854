#include "schema/identity.hpp"
#include "tests/support/cluster_operator.hpp"
#include "tests/support/files.hpp"

#include <boost/test/unit_test.hpp>

// What the backup of one node of a cluster is good for, and what not.

BOOST_AUTO_TEST_SUITE(cluster_backup_test)

using namespace parley;
using namespace parley::testing;

namespace fs = std::filesystem;

BOOST_AUTO_TEST_CASE(a_node_does_not_come_back_but_what_it_had_does_when_all_are_lost) {
  temp_dir place;
  auto backups = place.path() / "backups";
  auto restored = place.path() / "restored";
  std::string token;
  {
    cluster_process nodes;
    auto ada = import_person(nodes[1], "ada");
    import_person(nodes[1], "bob");
    token = ada.token();
    for (int i = 0; i < 100; ++i)
      ada.text_stored("bob", std::to_string(i));
    // A follower may have heard of the last ones and not that they are agreed upon.
    auto made = ctl(nodes[2], {"backup", "create", backups});
    BOOST_REQUIRE_MESSAGE(made.status == 0, made.err);
    std::vector<std::string> again{PARLEYD, "--listen", "127.0.0.1:0", "--data-dir", backups / "1"};
    auto identity = nodes.identity(2);
    again.insert(again.end(), identity.begin(), identity.end());
    auto started = run(again);
    BOOST_TEST(started.status == 1);
    BOOST_TEST(started.err.find("is a backup") != std::string::npos, started.err);
  }
  auto refused = run({PARLEYCTL, "backup", "restore", backups, restored});
  BOOST_TEST(refused.status == 1);
  BOOST_TEST(refused.err.find("is from node 2 of a cluster and cannot be restored")
               != std::string::npos,
             refused.err);
  auto done = run({PARLEYCTL, "backup", "restore", backups, restored, "--alone"});
  BOOST_REQUIRE_MESSAGE(done.status == 0, done.err);
  auto checked = run({PARLEYCTL, "store", "check", restored});
  BOOST_TEST(checked.status == 0, checked.out + checked.err);
  node_process alone{restored};
  device ada{alone, "ada", token};
  auto found = ada.history(ada.with("bob"));
  BOOST_REQUIRE(found.size() == 100u);
  BOOST_TEST(text_of(*found.back()) == "99");
  ada.text_stored("bob", "it goes on", 1000);
}

BOOST_AUTO_TEST_CASE(a_backup_fetches_a_missing_file_and_is_refused_without_a_lost_one) {
  temp_dir place;
  cluster_process nodes;
  auto ada = import_person(nodes[1], "ada");
  auto bytes = bytes_of_file(1000);
  BOOST_TEST(put(ada, bytes).stored);
  auto name = to_hex(ref_of(bytes).hash_bytes());
  auto content = fs::path{"files/contents"} / name.substr(0, 2) / name;
  for (size_t i = 1; i <= 3; ++i)
    wait_until("the node has it", [&] { return fs::exists(nodes[i].data_dir() / content); });
  auto& leader =
    nodes[when_settled(nodes[1], {1, 2, 3})["groups"][shard_of(user_of("ada")).value]["leader"]];
  fs::remove(leader.data_dir() / content);
  auto fetched = ctl(leader, {"backup", "create", place.path() / "a"});
  BOOST_TEST(fetched.status == 0, fetched.err);
  BOOST_TEST(fs::exists(place.path() / "a/1" / content));

  for (size_t i = 1; i <= 3; ++i)
    fs::remove(nodes[i].data_dir() / content);
  auto lacking = place.path() / "b";
  auto refused = ctl(leader, {"backup", "create", lacking});
  BOOST_TEST(refused.status == 1);
  BOOST_TEST(count_in(refused.err, "would lack the file " + name) == 1u, refused.err);
  auto allowed = ctl_json(leader, {"backup", "create", lacking, "--allow-missing-files"});
  BOOST_TEST(allowed["missing_files"] == 1);
  auto verified = ctl_offline({"backup", "verify", lacking});
  BOOST_TEST(verified.status == 1);
  BOOST_TEST(count_in(verified.err, "lacks the file " + name) == 1u, verified.err);
  BOOST_TEST(ctl_offline({"backup", "verify", lacking, "--allow-missing-files"}).status == 0);
}

BOOST_AUTO_TEST_SUITE_END()
