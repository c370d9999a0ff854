#include "tests/persistence/backup/node/backup_fixture.hpp"

using namespace parley;
using namespace parley::testing;

// Backups of a store that goes on working, and what comes of them.

BOOST_FIXTURE_TEST_SUITE(backup_test, backup_fixture)

// -- what is in it ------------------------------------------------------------------------

BOOST_DATA_TEST_CASE(what_was_written_before_is_restored_and_what_came_meanwhile_does_no_harm,
                     plain_and_encrypted, encrypted) {
  begin(encrypted);
  write(3000);
  auto file = put_file(std::string(100'000, 'f'));
  auto before = written;
  backup_progress progress;
  size_t steps = 0;
  auto done = back_up(progress, 0, [&] {
    write(100);
    if (++steps % 8 == 0)
      BOOST_TEST(compact(*rows).ok()); // What was there is in other files now.
  });
  BOOST_TEST(done.text == "");
  BOOST_TEST(verify().text == "");
  BOOST_TEST(restore().text == "");
  BOOST_TEST(!is_backup(restored));
  BOOST_TEST(read(restored / "service.token") == "a secret of the service\n");
  BOOST_TEST(read(restored / "viewer.key") == "a key to look\n");
  auto again = open_in(restored);
  auto found = count_in(*again);
  BOOST_TEST(found >= before);
  BOOST_TEST(found < written);
  BOOST_TEST(file_store::look_into(restored, cipher)->has(file));
}

BOOST_AUTO_TEST_CASE(the_next_one_copies_only_what_is_new) {
  begin();
  write(5000);
  put_file(std::string(1'000'000, 'f'));
  auto first = back_up();
  BOOST_TEST(first.copied > 1'000'000u);
  open_again(); // Which leaves the files as they are.
  write(10);
  auto second = back_up();
  BOOST_TEST(second.number == 2u);
  BOOST_TEST(second.bytes > first.bytes);
  BOOST_TEST(second.copied < 100'000u);
  BOOST_TEST(verify(1).text == "");
  BOOST_TEST(verify(2).text == "");
  fs::remove_all(backup_path(backups, 1)); // Each is whole by itself.
  BOOST_TEST(verify(2).text == "");
  BOOST_TEST(restore().text == "");
  BOOST_TEST(count_in(*open_in(restored)) == written);
}

BOOST_AUTO_TEST_CASE(a_store_that_went_on_from_an_earlier_backup_is_not_mixed_with_the_later_one) {
  begin();
  write(1000);
  back_up();
  write(1000);
  back_up();
  BOOST_TEST(restore(1).text == "");
  rows.reset();
  dir = restored;
  open_again();
  written = 5'000'000;
  write(2000);
  back_up();
  restored = place.path() / "again";
  BOOST_TEST(restore().text == "");
  BOOST_TEST(count_in(*open_in(restored)) == 3000u);
}

BOOST_AUTO_TEST_CASE(a_file_of_another_time_is_another_file) {
  begin();
  write(5000);
  auto first = back_up();
  BOOST_TEST(back_up().copied < first.copied / 10);
  for (auto& file : files_below(dir / "rocksdb")) // As if another life had written them.
    fs::last_write_time(file, fs::last_write_time(file) + std::chrono::nanoseconds{1});
  BOOST_TEST(back_up().copied > first.copied * 9 / 10);
}

BOOST_AUTO_TEST_CASE(of_an_encrypted_node_nothing_is_plain_in_a_backup) {
  begin(true);
  write(10);
  effect change;
  record::account ada;
  ada.name = "ada-lovelace";
  change.put(keys::account({1, 2}), record::encode(ada));
  BOOST_TEST(testing::write(*rows, change).ok());
  put_file("meet me at the old mill");
  back_up();
  for (auto what : {"ada-lovelace", "the old mill", "a secret of", "MANIFEST"})
    BOOST_TEST(places_of(what, backups / "1" / "rocksdb").size()
               == (std::string_view{what} == "MANIFEST" ? 1u : 0u)); // By its name.
  BOOST_TEST(places_of("a secret of", backups).empty());
  BOOST_TEST(places_of("the old mill", backups).empty());
  key.clear();
  BOOST_TEST(says(verify(), "is encrypted; give its key (--data-key)"));
  key = std::string(disk_cipher::key_bytes, 'x');
  BOOST_TEST(says(restore(), "is encrypted under another key than that of --data-key"));
  BOOST_TEST(!fs::exists(restored));
}

BOOST_AUTO_TEST_CASE(a_key_for_what_is_plain_is_refused) {
  begin();
  back_up();
  key = operators_key;
  BOOST_TEST(says(verify(), "is not encrypted"));
}

BOOST_AUTO_TEST_CASE(files_are_there_that_came_before_the_rows_were_listed) {
  begin();
  put_file("an old one");
  std::vector<file_ref> put;
  auto work = writer();
  status result;
  while (work->progress().copied == 0 && !work->step(result))
    put.push_back(put_file("new " + std::to_string(put.size())));
  put.pop_back(); // The last one may have come with the copies.
  while (!work->step(result))
    continue;
  BOOST_TEST(result.text == "");
  BOOST_TEST(put.size() >= 2u);
  for (auto& file : put)
    BOOST_TEST(file_store::look_into(backups / "1", cipher)->has(file));
}

BOOST_AUTO_TEST_CASE(files_that_nobody_wants_stay_until_they_are_copied) {
  begin();
  auto file = put_file("text");
  backup_progress progress;
  auto done = back_up(progress, 0, [&] { files->remove(file.hash_bytes()); });
  BOOST_TEST(done.text == "");
  BOOST_TEST(file_store::look_into(backups / "1", cipher)->has(file) == false); // Gone before.
  file = put_file("text");
  auto work = writer();
  status result;
  BOOST_TEST(!work->step(result));
  while (!work->step(result))
    files->remove(file.hash_bytes());
  BOOST_TEST(result.text == "");
  BOOST_TEST(file_store::look_into(backups / "2", cipher)->has(file));
  files->remove(file.hash_bytes());
  BOOST_TEST(!files->has(file));
}

// -- those that were not made to the end ------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_half_made_backup_is_not_taken_for_one_and_goes_with_the_next) {
  begin();
  write(1000);
  back_up();
  for (size_t steps = 1;; ++steps) {
    auto work = writer();
    status result;
    auto ended = false;
    for (size_t i = 0; i < steps && !ended; ++i)
      ended = work->step(result);
    if (ended)
      break;
    work.reset(); // As if the node had died.
    auto there = known();
    BOOST_REQUIRE(there.size() == 2u);
    BOOST_TEST(!there[1].whole);
    std::unique_ptr<backup_reader> last;
    BOOST_TEST(open(last).text == "");
    BOOST_TEST(last->number() == 1u);
    BOOST_TEST(says(verify(there[1].number), "there is no complete backup"));
  }
  auto there = known();
  BOOST_TEST(there.size() == 2u);
  BOOST_TEST(there[1].whole);
  BOOST_TEST(verify().text == "");
}

BOOST_AUTO_TEST_CASE(one_backup_at_a_time_is_made_in_a_directory) {
  begin();
  auto work = writer();
  status result;
  BOOST_TEST(!work->step(result));
  backup_progress none;
  BOOST_TEST(
    says(back_up(none, 0, [] {}), "another backup is being created in " + backups.string()));
  while (!work->step(result))
    continue;
  BOOST_TEST(result.text == "");
  work.reset();
  BOOST_TEST(back_up().number == 2u);
}

BOOST_AUTO_TEST_CASE(the_oldest_go_when_so_many_are_kept) {
  begin();
  for (int i = 0; i < 4; ++i)
    back_up();
  back_up(2);
  auto there = known();
  BOOST_REQUIRE(there.size() == 2u);
  BOOST_TEST(there[0].number == 4u);
  BOOST_TEST(verify(4).text == "");
}

// DO NOT CHANGE: backups are read years later.
BOOST_AUTO_TEST_CASE(golden_text_of_a_record) {
  backup_record x;
  x.time = 1'797'632'307'462'542;
  x.node = {2};
  x.clustered = true;
  x.files = 49;
  x.bytes = 201'541'454;
  x.copied = 12'980;
  x.sums = std::string(64, '7');
  auto text = to_text(x);
  BOOST_TEST(text
             == "format 1\ntime 1797632307462542\nnode 2\nclustered 1\nencrypted 0\nfiles 49\n"
                "bytes 201541454\ncopied 12980\nsums "
                  + x.sums
                  + "\nrecord 469b3d2b67bca13b66048bf033a52908b4f61e800dce4778eb9cb6e6ca86a258\n");
  auto read = parse_backup_record(text);
  BOOST_REQUIRE(read);
  BOOST_TEST(to_text(*read) == text);
  for (size_t at = 0; at < text.size(); ++at) {
    auto changed = text;
    changed[at] ^= 1;
    auto found = parse_backup_record(changed);
    BOOST_TEST((!found || found->format != backup_record::known_format), changed);
  }
}

// -- nodes of a cluster ---------------------------------------------------------------------------

/// A node that had `shards` of them, each with a row that is only in the log.
struct cluster_fixture : backup_fixture {
  void begin_cluster(uint8_t shards) {
    begin();
    effect change;
    change.put(keys::identity(), record::encode(record::node_identity{1, {2}, 3}));
    for (uint8_t i = 0; i < shards; ++i) {
      raft::found_over_rows({i}, {node_id{2}}, change);
      effect logged = testing::put(keys::message(conversation_in(i), 1), 7);
      auto data = encode_effects({&logged, 1});
      change.put(keys::log_entry({i}, 2),
                 raft::encode(raft::log_entry{1, raft::entry_kind::command, data.bytes()}));
    }
    BOOST_REQUIRE(testing::write(*rows, change).ok());
  }
};

BOOST_FIXTURE_TEST_CASE(a_node_of_a_cluster_comes_back_only_as_one_on_its_own, cluster_fixture) {
  begin_cluster(shard_count);
  back_up();
  BOOST_TEST(verify().text == "");
  BOOST_TEST(says(restore(), "is from node 2 of a cluster and cannot be restored"));
  BOOST_TEST(!fs::exists(restored));
  BOOST_TEST(restore(0, true).text == "");
  auto again = open_in(restored);
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto found = numbers(*again, rows_of(i)[0]);
    std::ranges::copy(numbers(*again, rows_of(i)[1]), std::back_inserter(found));
    BOOST_TEST(found == std::vector<uint64_t>{7}, boost::test_tools::per_element());
    raft::persisted left;
    BOOST_TEST(raft::load_group(*again, {i}, left).ok());
    BOOST_TEST((left.entries.empty() && !left.snapshot && left.state.current_term == 0));
  }
  std::optional<std::string> identity;
  BOOST_TEST(read_row(*again, keys::identity(), identity).ok());
  BOOST_TEST(!identity);
}

BOOST_FIXTURE_TEST_CASE(a_node_that_lacks_shards_makes_no_backup, cluster_fixture) {
  begin_cluster(40);
  BOOST_TEST(says(try_backup(), "a backup of 40 of the 64 shards cannot be restored"));
  BOOST_TEST(known().empty());
}

BOOST_FIXTURE_TEST_CASE(an_earlier_backup_that_lacks_shards_is_not_whole, cluster_fixture) {
  begin_cluster(40);
  effect alone;
  alone.erase(keys::identity());
  BOOST_REQUIRE(testing::write(*rows, alone).ok());
  back_up();
  auto record = *known().at(0).record;
  record.clustered = true;
  std::ofstream{record_path(backups / "1")} << to_text(record);
  BOOST_TEST(says(verify(), "a backup of 40 of the 64 shards cannot be restored"));
  BOOST_TEST(says(restore(0, true), "a backup of 40 of the 64 shards cannot be restored"));
  BOOST_TEST(!fs::exists(restored));
}

BOOST_FIXTURE_TEST_CASE(a_file_whose_row_is_only_in_the_log_is_needed_too, cluster_fixture) {
  begin_cluster(shard_count);
  auto file = put_file("lost");
  files->remove(file.hash_bytes());
  auto logged = naming(file);
  auto data = encode_effects({&logged, 1});
  effect change;
  change.put(keys::log_entry(shard_of(user_id{1, 2}), 3),
             raft::encode(raft::log_entry{1, raft::entry_kind::command, data.bytes()}));
  BOOST_REQUIRE(testing::write(*rows, change).ok());
  BOOST_TEST(says(try_backup(), "would lack the file"));
}

BOOST_AUTO_TEST_SUITE_END()
