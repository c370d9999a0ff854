#include "schema/identity.hpp"
#include "tests/support/ctl.hpp"
#include "tests/support/disk_search.hpp"
#include "tests/support/files.hpp"
#include "tests/support/mounts.hpp"
#include "tests/support/refusal.hpp"
#include "tests/support/swarm_process.hpp"

#include <boost/test/data/monomorphic.hpp>
#include <boost/test/data/test_case.hpp>
#include <boost/test/unit_test.hpp>

#include <fstream>

// Backups of a real node, made and restored with parleyctl.

BOOST_AUTO_TEST_SUITE(backup_test)

using namespace parley;
using namespace parley::testing;

namespace data = boost::unit_test::data;
namespace fs = std::filesystem;

namespace {

struct backed_up {
  temp_dir place;
  fs::path backups = place.path() / "backups";
  fs::path restored = place.path() / "restored";

  /// A key that an operator keeps elsewhere.
  std::string key(char x) const {
    auto file = place.path() / std::string{x};
    std::ofstream{file} << to_hex(std::string(32, x)) << "\n";
    fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write);
    return file;
  }

  finished create(const node_process& node, std::vector<std::string> more = {}) const {
    more.insert(more.begin(), {"backup", "create", backups});
    return ctl(node, std::move(more));
  }

  /// So that a backup takes a while.
  static void put_mebibytes(device& who, size_t count) {
    BOOST_TEST(put(who, bytes_of_file(count << 20)).stored);
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, backed_up)

// -- the drill ----------------------------------------------------------------------------

BOOST_DATA_TEST_CASE(what_was_acknowledged_before_a_backup_began_is_there_when_all_else_is_lost,
                     data::make({false, true}), encrypted) {
  std::vector<std::string> with_key;
  if (encrypted)
    with_key = {"--data-key", key('k')};
  std::string token;
  std::vector<std::string> said;
  auto attachment = bytes_of_file(300'000);
  {
    node_process node{with_key};
    swarm_process load{node.endpoint(),
                       node.data_dir() / "service.token",
                       {"--scenario", "mixed", "--users", "60", "--size", "1000", "--rate", "2000",
                        "--seconds", "60"}};
    load.wait_until_loading();
    auto ada = import_person(node, "ada");
    import_person(node, "bob");
    token = ada.token();
    BOOST_TEST(put(ada, attachment).stored);
    send_file(ada, "ada", ref_of(attachment));
    auto say = [&](size_t count) {
      for (; count != 0; --count) {
        said.push_back("message " + std::to_string(said.size()));
        ada.text_stored("bob", said.back());
      }
    };
    for (int i = 0; i < 3; ++i) { // The last one has most in common with those before.
      say(50);
      auto made = create(node);
      BOOST_REQUIRE_MESSAGE(made.status == 0, made.err);
    }
    node.kill();
    fs::remove_all(node.data_dir());
  }
  std::vector<std::string> restore{"backup", "restore", backups, restored};
  restore.insert(restore.end(), with_key.begin(), with_key.end());
  auto done = ctl_offline(restore);
  BOOST_REQUIRE_MESSAGE(done.status == 0, done.err);
  if (encrypted)
    for (auto& what : {std::string{"message 1"}, attachment.substr(0, 100), token})
      BOOST_TEST(places_of(what, backups).empty());
  node_process node{restored, with_key};
  device ada{node, "ada", token};
  auto found = ada.history(ada.with("bob"));
  BOOST_REQUIRE(found.size() == said.size());
  for (size_t i = 0; i < said.size(); ++i)
    BOOST_TEST(text_of(*found[i]) == said[i]);
  std::string file;
  BOOST_TEST(get(ada, ada.with("ada"), 1, file) == ec::none);
  BOOST_TEST((file == attachment));
  ada.text_stored("bob", "it goes on", 1000);
  node.stop();
  std::vector<std::string> check{"store", "check", restored};
  check.insert(check.end(), with_key.begin(), with_key.end());
  auto checked = ctl_offline(check);
  BOOST_TEST(checked.status == 0, checked.out + checked.err);
}

BOOST_AUTO_TEST_CASE(a_node_that_dies_in_the_middle_of_a_backup_loses_nothing_and_makes_the_next) {
  node_process node;
  auto ada = import_person(node, "ada");
  put_mebibytes(ada, 1);
  BOOST_TEST(create(node).status == 0);
  for (auto when : {"backup:1", "backup:4", "backup:9"}) {
    node.kill();
    auto mark = place.path() / when;
    node.start_in(
      preload(DIES_AT, {"DIES_AT=" + std::string{when}, "DIES_AT_MARK=" + mark.string()}));
    ada.reconnect(node);
    ada.text_stored("ada", when);
    auto made = create(node);
    BOOST_TEST(made.status == 1, made.err);
    node.wait();
    BOOST_TEST(fs::exists(mark));
    auto there = ctl_offline_json({"backup", "list", backups})["backups"];
    BOOST_REQUIRE(there.size() == 2u);
    BOOST_TEST(there[0]["whole"] == true);
    BOOST_TEST(there[1]["whole"] == false);
    BOOST_TEST(ctl_offline_json({"backup", "verify", backups})["number"] == 1);
  }
  node.start_in({});
  ada.reconnect(node);
  BOOST_TEST(ada.history(ada.with("ada")).size() == 3u);
  BOOST_TEST(create(node).status == 0);
  auto there = ctl_offline_json({"backup", "list", backups})["backups"];
  BOOST_REQUIRE(there.size() == 2u);
  BOOST_TEST(there[1]["whole"] == true);
  BOOST_TEST(ctl_offline({"backup", "verify", backups}).status == 0);
}

// -- while it is made --------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_long_backup_is_not_cut_off_and_keeps_out_a_second_one) {
  node_process node;
  auto ada = import_person(node, "ada");
  put_mebibytes(ada, 3);
  child_process slow{{PARLEYCTL, "--node", node.admin_endpoint(), "--key-file",
                      node.data_dir() / "admin.key", "--timeout", "1", "backup", "create", backups,
                      "--rate", "1"}};
  wait_until("it has copied something", [&] { return slow.err().find('%') != std::string::npos; });
  BOOST_TEST(refused(ctl(node, {"backup", "create", place.path() / "others"}),
                     "another backup is already running"));
  auto began = steady::now();
  ada.text_stored("ada", "nobody waits for it");
  BOOST_TEST((steady::now() - began < 1s));
  BOOST_TEST(slow.wait() == 0, slow.err());
  BOOST_TEST(slow.out().starts_with("backup 1 in " + backups.string() + ": "), slow.out());
  BOOST_TEST(create(node).status == 0);
  auto audit = read_file(node.data_dir() / "audit.log");
  BOOST_TEST(audit.find("event=admin-backup from=127.0.0.1 about=\"to " + backups.string()
                        + "\" outcome=done")
             != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_node_stops_in_the_middle_of_a_backup) {
  node_process node;
  auto ada = import_person(node, "ada");
  put_mebibytes(ada, 2);
  child_process slow{{PARLEYCTL, "--node", node.admin_endpoint(), "--key-file",
                      node.data_dir() / "admin.key", "backup", "create", backups, "--rate", "1"}};
  wait_until("it has copied something", [&] { return slow.err().find('%') != std::string::npos; });
  BOOST_TEST(node.stop() == 0);
  BOOST_TEST(slow.wait() == 1);
  node.start();
  BOOST_TEST(create(node).status == 0);
  BOOST_TEST(ctl_offline_json({"backup", "list", backups})["backups"].size() == 1u);
}

// -- mistakes ------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(what_cannot_be_done_is_said_in_a_line) {
  node_process node;
  auto nowhere = place.path() / "no" / "disk";
  BOOST_TEST(refused(ctl(node, {"backup", "create", nowhere}), "cannot make " + nowhere.string()));
  BOOST_TEST(refused(ctl(node, {"backup", "create", node.data_dir()}), "contains unrelated files"));
  BOOST_TEST(create(node).status == 0);
  BOOST_TEST(refused(ctl_offline({"backup", "restore", backups, node.data_dir()}), "is not empty"));
  BOOST_TEST(refused(ctl_offline({"backup", "restore", backups, restored, "--number", "7"}),
                     "there is no complete backup 7 in " + backups.string()));
  BOOST_TEST(refused(ctl_offline({"backup", "verify", backups, "--data-key", key('k')}),
                     "is not encrypted"));
  BOOST_TEST(
    refused(ctl_offline({"backup", "verify", restored}), "cannot read " + restored.string()));
  BOOST_TEST(refused(ctl_offline({"backup", "restore", backups}), "DATA-DIR", 2));
  node.kill();
  auto started = run({PARLEYD, "--listen", "127.0.0.1:0", "--data-dir", backups / "1"});
  BOOST_TEST(started.status == 1);
  BOOST_TEST(started.err.find("is a backup") != std::string::npos, started.err);
}

BOOST_AUTO_TEST_CASE(a_full_disk_takes_neither_a_backup_nor_what_is_restored,
                     *boost::unit_test::precondition(mounts_allowed)) {
  node_process node{std::vector<std::string>{"--disk-reserve", "0"}};
  auto ada = import_person(node, "ada");
  put_mebibytes(ada, 4);
  auto disk = place.path() / "disk";
  fs::create_directory(disk);
  BOOST_REQUIRE(mount_memory(disk, "size=2m"));
  BOOST_TEST(refused(ctl(node, {"backup", "create", disk / "backups"}),
                     "the disk of " + (disk / "backups").string() + " is full"));
  BOOST_TEST(ctl_offline_json({"backup", "list", disk / "backups"})["backups"].empty());
  BOOST_TEST(create(node).status == 0);
  BOOST_TEST(refused(ctl_offline({"backup", "restore", backups, disk / "data"}),
                     "the disk of " + (disk / "data").string() + " is full"));
  BOOST_TEST(!fs::exists(disk / "data"));
  BOOST_REQUIRE(make_read_only(disk));
  BOOST_TEST(refused(ctl(node, {"backup", "create", disk / "others"}), "Read-only file system"));
  unmount(disk);
}

BOOST_FIXTURE_TEST_CASE(a_backup_in_a_tmp_that_only_the_node_sees_is_not_called_made, backed_up,
                        *boost::unit_test::precondition(mounts_allowed)) {
  BOOST_REQUIRE(fs::is_directory("/var/tmp"));
  auto confined = place.path() / "confined";
  std::ofstream{confined} << "#!/bin/sh\nexec unshare -m sh -c 'mount -t tmpfs none /var/tmp && "
                          << "exec \"$@\"' - " << PARLEYD << " \"$@\"\n";
  fs::permissions(confined, fs::perms::owner_all);
  node_process node{{}, free_port(), confined};
  auto made = ctl(node, {"backup", "create", "/var/tmp" / place.path().filename() += "-backups"});
  BOOST_TEST(made.status == 1);
  BOOST_TEST(made.err.find("a /tmp and /var/tmp of its own") != std::string::npos, made.err);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
