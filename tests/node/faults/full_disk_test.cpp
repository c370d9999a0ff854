#include "tests/support/ctl.hpp"
#include "tests/support/device.hpp"
#include "tests/support/refusal.hpp"
#include "tests/support/small_disk.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <fstream>
#include <map>
#include <random>

// What clients see of a disk that is full or fails.

BOOST_AUTO_TEST_SUITE(full_disk_test)

using namespace parley;
using namespace parley::testing;

// -- a full disk ----------------------------------------------------------------------------

/// Sends, fills the disk, sends until refused, makes room, and finds
/// everything that was ever acknowledged.
void survive_a_full_disk(node_process& node, small_disk& disk, size_t leave) {
  auto ada = import_person(node, "ada");
  auto bob = import_person(node, "bob");
  std::string body(8000, '.');
  std::map<uint64_t, seq_t> stored;
  uint64_t counter = 0;
  auto send = [&] {
    auto x = ada.answer(ada.say(wire::send{{}, "bob", counter, 0, {{}, body}}));
    if (auto sent = x.as<wire::sent>())
      stored[counter] = sent->seq;
    auto error = x.as<wire::error>();
    BOOST_TEST((error == nullptr || error->retryable), describe(x));
    return error == nullptr ? ec::none : error->code;
  };
  for (counter = 1; counter <= 20; ++counter)
    BOOST_TEST(send() == ec::none);
  ec code = ec::none;
  for (auto room : {leave, leave / 2}) { // At the edge, what the store gives back may be enough.
    disk.fill(room);
    auto until = steady::now() + patience;
    while ((code = send()) == ec::none && steady::now() < until)
      ++counter;
    BOOST_TEST(code == ec::storage_full);
  }
  auto refused = counter;
  for (int i = 0; i < 20; ++i) // It stays so, and repeats change nothing.
    BOOST_TEST(send() == ec::storage_full);
  for (seq_t i = 1; i <= 20; ++i)
    BOOST_TEST(bob.message()->seq == i);
  BOOST_TEST(bob.history(bob.with("ada")).size() >= 20u);
  BOOST_TEST(node.running());
  disk.empty();
  wait_until("it stores again", [&] {
    code = send();
    return code != ec::storage_full;
  });
  BOOST_TEST(code == ec::none);
  BOOST_TEST(counter == refused);
  for (int i = 0; i < 20; ++i) {
    ++counter;
    BOOST_TEST(send() == ec::none);
  }
  node.kill();
  node.start();
  ada.reconnect(node);
  std::map<uint64_t, seq_t> found;
  for (auto& x : ada.history(ada.with("bob")))
    BOOST_TEST(found.emplace(x->counter, x->seq).second);
  for (auto& [at, seq] : stored)
    BOOST_TEST(found[at] == seq);
  BOOST_TEST(found.size() == stored.size());
}

BOOST_AUTO_TEST_CASE(a_nearly_full_disk_refuses_writes_until_there_is_room,
                     *boost::unit_test::precondition(mounts_allowed)) {
  small_disk disk{"size=256m"};
  node_process node{disk.path / "data", {"--disk-reserve", "64"}};
  survive_a_full_disk(node, disk, 65 << 20);
}

BOOST_AUTO_TEST_CASE(backups_and_compactions_report_a_full_disk_and_work_again_afterwards,
                     *boost::unit_test::precondition(mounts_allowed)) {
  small_disk disk{"size=256m"};
  auto backups = disk.place.path() / "backups";
  node_process node{disk.path / "data", {"--disk-reserve", "64"}};
  auto ada = import_person(node, "ada");
  disk.fill(32 << 20);
  wait_until("it is noticed",
             [&] { return ada.refusal_of(ada.text("ada", "no room")) == ec::storage_full; });
  auto rejected = ada.last_counter();
  BOOST_TEST(ctl(node, {"backup", "create", "--cluster", disk.place.path() / "whole"}).status == 0);
  BOOST_TEST(node.log().find("backup-not-noted") == std::string::npos);

  wait_until("a compaction finds no room", [&] { // The first ones free the log's files.
    disk.fill_completely();
    return static_cast<bool>(refused(ctl(node, {"compact", "--wait"}), "compaction has failed"));
  });

  disk.empty();
  wait_until("it stores again",
             [&] { return ada.refusal_of(ada.text("ada", "no room", rejected)) == ec::none; });
  wait_until("a backup works",
             [&] { return ctl(node, {"backup", "create", backups}).status == 0; });
  BOOST_TEST(ctl(node, {"compact", "--wait"}).status == 0);
}

BOOST_AUTO_TEST_CASE(a_disk_without_room_for_new_files_is_full,
                     *boost::unit_test::precondition(mounts_allowed)) {
  small_disk disk{"size=64m,nr_inodes=2000"};
  node_process node{disk.path / "data", {"--disk-reserve", "1"}};
  auto ada = import_person(node, "ada");
  ada.text_stored("ada", "while there was room");
  std::filesystem::create_directory(disk.path / "others");
  for (int i = 0; i < 1500; ++i)
    std::ofstream{disk.path / "others" / std::to_string(i)};
  wait_until("it is noticed",
             [&] { return ada.refusal_of(ada.text("ada", "no room")) == ec::storage_full; });
  auto refused = ada.last_counter();
  std::filesystem::remove_all(disk.path / "others");
  wait_until("it stores again",
             [&] { return ada.refusal_of(ada.text("ada", "no room", refused)) == ec::none; });
}

BOOST_AUTO_TEST_CASE(a_disk_without_a_byte_left_stops_writes_until_there_is_room_and_loses_nothing,
                     *boost::unit_test::precondition(mounts_allowed)) {
  small_disk disk{"size=64m"};
  node_process node{disk.path / "data", {"--disk-reserve", "0"}};
  auto ada = import_person(node, "ada");
  auto bob = import_person(node, "bob");
  disk.fill(1 << 20);
  std::string body(16'000, '.');
  std::map<uint64_t, seq_t> stored;
  ec code = ec::none;
  while (code == ec::none) {
    auto request = ada.text("bob", body);
    auto x = ada.take("an answer or the end", [request](const received& y) {
      return y.what.request == request || y.as<wire::closing>() != nullptr;
    });
    if (auto sent = x.as<wire::sent>())
      stored[ada.last_counter()] = sent->seq;
    else if (auto error = x.as<wire::error>())
      code = error->code;
    else // Her inbox failed as well.
      code = x.as<wire::closing>()->why.code;
  }
  BOOST_TEST((code == ec::storage_failed || code == ec::storage_full));
  BOOST_TEST(retry_after(code).has_value());
  auto unknown = ada.last_counter();
  bob.reconnect(node); // Reading goes on.
  BOOST_TEST(bob.push<wire::message>()->seq == 1u);
  auto page = bob.ask<wire::history_page>(wire::read_history{bob.with("ada"), 1, 0, 0});
  BOOST_TEST(!page->records.empty());
  auto backup = ctl(node, {"backup", "create", disk.place.path() / "backups"});
  BOOST_TEST((backup.status == 0 || refused(backup, node.data_dir().string() + " is full")),
             backup.err);
  BOOST_TEST(node.running());
  disk.empty();
  wait_until("it writes again",
             [&] { return node.log().find("event=writes-again") != std::string::npos; });
  ada.reconnect(node);
  stored[unknown] = ada.text_stored("bob", body, unknown).seq;
  node.kill();
  node.start();
  ada.reconnect(node);
  std::map<uint64_t, seq_t> found;
  for (auto& x : ada.history(ada.with("bob")))
    BOOST_TEST(found.emplace(x->counter, x->seq).second);
  BOOST_TEST((found == stored));
}

BOOST_AUTO_TEST_CASE(retention_frees_a_full_disk, *boost::unit_test::precondition(mounts_allowed)) {
  small_disk disk{"size=256m"};
  node_process node{disk.path / "data", {"--disk-reserve", "64"}};
  auto ada = import_person(node, "ada");
  std::mt19937_64 dice{1};
  std::string body(8000, '.');
  for (int i = 0; i < 1000; ++i) {
    std::ranges::generate(body, [&dice] { return static_cast<char>('!' + dice() % 90); });
    ada.text_stored("ada", body);
  }
  BOOST_TEST(node.stop() == 0);
  disk.fill(62 << 20);
  node.start();
  ada.reconnect(node);
  BOOST_TEST(ada.refusal_of(ada.text("ada", "no room")) == ec::storage_full);
  BOOST_TEST(node.stop() == 0);
  node_process keeping_less{disk.path / "data", {"--disk-reserve", "64", "--keep-messages", "10"}};
  ada.reconnect(keeping_less);
  wait_until(
    "it stores again",
    [&] { return ada.refusal_of(ada.text("ada", "no room", ada.last_counter())) == ec::none; },
    6 * patience); // The pause between two shrinks is ten times as long as one.
}

// -- a disk that fails -----------------------------------------------------------------------

/// What became durable is not known then, and the kernel forgets what it could not
/// write: a sync is never tried again, not even when the disk is well.
BOOST_AUTO_TEST_CASE(a_sync_that_fails_stops_writes_until_a_restart_and_loses_nothing) {
  temp_dir place;
  auto mark = place.path() / "fails";
  node_process node;
  BOOST_TEST(node.stop() == 0);
  node.start_in(preload(BAD_DISK, {"BAD_DISK_SYNC_FAILS=" + mark.string()}));
  auto ada = import_person(node, "ada");
  auto bob = import_person(node, "bob");
  for (int i = 0; i < 20; ++i)
    ada.text_stored("bob", "while the disk was well");
  auto refused = [&ada](uint64_t request) {
    auto x = ada.take("a refusal or the end", [request](const received& y) {
      return y.what.request == request || y.as<wire::closing>() != nullptr;
    });
    auto error = x.as<wire::error>();
    auto closing = x.as<wire::closing>();
    return error ? error->code : closing ? closing->why.code : ec::none;
  };
  std::ofstream{mark} << "now";
  BOOST_TEST(refused(ada.text("bob", "unknown")) == ec::storage_failed);
  auto unknown = ada.last_counter();
  std::filesystem::remove(mark);
  bob.reconnect(node); // Reading goes on, writing does not.
  for (seq_t i = 1; i <= 20; ++i)
    BOOST_TEST(bob.push<wire::message>()->seq == i);
  ada.reconnect(node);
  BOOST_TEST(refused(ada.text("bob", "unknown", unknown)) == ec::storage_failed);
  BOOST_TEST(node.running());
  node.kill();
  node.start();
  ada.reconnect(node);
  auto stored = ada.text_stored("bob", "unknown", unknown);
  BOOST_TEST(stored.seq == 21u);
  BOOST_TEST(ada.history(ada.with("bob")).size() == 21u);
}

BOOST_AUTO_TEST_CASE(a_node_with_less_room_than_its_reserve_refuses_to_write_and_lets_read,
                     *boost::unit_test::precondition(mounts_allowed)) {
  small_disk disk{"size=256m"};
  node_process node{disk.path / "data", {"--disk-reserve", "16"}};
  auto ada = import_person(node, "ada");
  ada.text_stored("ada", "while there was room");
  BOOST_TEST(node.stop() == 0);
  disk.fill(8 << 20);
  node.start(); // Counting the start may take the reserve.
  ada.reconnect(node);
  BOOST_TEST(ada.history(ada.with("ada")).size() == 1u);
  auto request = ada.text("ada", "no room");
  BOOST_TEST(ada.refusal_of(request) == ec::storage_full);
  disk.empty();
  wait_until("it stores again", [&] {
    return ada.refusal_of(ada.text("ada", "no room", ada.last_counter())) == ec::none;
  });
  BOOST_TEST(ada.history(ada.with("ada")).size() == 2u);
}

BOOST_AUTO_TEST_SUITE_END()
