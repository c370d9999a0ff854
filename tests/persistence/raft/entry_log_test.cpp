#include "tests/persistence/raft/replica.hpp"

BOOST_AUTO_TEST_SUITE(raft_log_test)

using namespace parley;
using namespace parley::testing;

// -- snapshots -----------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(the_log_is_cut_behind_a_mark) {
  auto options = options_of({me});
  options.snapshot_threshold = 8;
  options.snapshot_trailing = 3;
  replica x{options};
  x.propose(10);
  auto marks = written<save_snapshot>(x);
  BOOST_REQUIRE(!marks.empty());
  BOOST_TEST(marks[0].first == 1u);
  BOOST_TEST(marks[0].last == marks[0].mark.last_index - 3);
}

BOOST_AUTO_TEST_CASE(a_log_of_few_large_entries_is_cut_as_well) {
  auto options = options_of({me});
  options.log_bytes = 8 * encode(log_entry{1, entry_kind::command, entry().bytes()}).size_bytes();
  replica x{options};
  x.propose(40);
  auto marks = written<save_snapshot>(x);
  BOOST_REQUIRE(!marks.empty());
  BOOST_TEST(x.group.last_index() - marks.back().last <= 12u);
  BOOST_TEST(marks.size() <= 40u / 4); // Half of it each time, not a little each time.
  index_t first = 1;
  for (auto& y : marks) {
    BOOST_TEST(y.first == first);
    first = y.last + 1;
  }
}

BOOST_AUTO_TEST_CASE(the_log_is_cut_no_sooner_than_rows_are_flushed) {
  auto options = options_of({me});
  options.snapshot_threshold = 8;
  options.snapshot_trailing = 3;
  replica x{options};
  x.rows_are_flushed = false;
  x.propose(30);
  auto wanted = x.group.waits_for_flush();
  BOOST_TEST(wanted >= 8u);
  x.group.flushed(wanted - 1, x.now);
  x.carry();
  BOOST_TEST(written<save_snapshot>(x).empty());
  x.group.flushed(wanted, x.now);
  x.carry();
  BOOST_REQUIRE(written<save_snapshot>(x).size() == 1u);
  BOOST_TEST(written<save_snapshot>(x)[0].mark.last_index == wanted);
  BOOST_TEST(x.group.waits_for_flush() == 0u);
  x.sync();
  x.propose(1); // And then the next one.
  BOOST_TEST(x.group.waits_for_flush() > wanted);
}

BOOST_AUTO_TEST_CASE(an_install_does_not_wait_for_a_flush) {
  auto options = options_of({me, she, he});
  options.snapshot_threshold = 8;
  replica x{options};
  auto data = entry();
  x.rows_are_flushed = false;
  x.sync();
  x.hear(she, 1, entries_after(1, 1, 15, 1, data.bytes(), 16));
  x.sync();
  BOOST_TEST(x.group.waits_for_flush() != 0u);
  x.hear(she, 1, install_snapshot{{50, 1, {{me}, {she}, {he}}, 1}});
  BOOST_TEST(x.group.waits_for_flush() == 0u);
  BOOST_REQUIRE(x.seen.install);
  x.group.installed(true, 50, x.now);
  x.carry();
  BOOST_REQUIRE(written<save_snapshot>(x).size() == 1u);
  BOOST_TEST(written<save_snapshot>(x)[0].mark.last_index == 50u);
}

BOOST_AUTO_TEST_CASE(what_a_copy_replaced_counts_for_nothing) {
  auto options = options_of({me, she, he});
  auto data = entry();
  options.log_bytes = 20 * encode(log_entry{1, entry_kind::command, data.bytes()}).size_bytes();
  replica x{options};
  x.sync();
  x.hear(she, 1, entries_after(1, 1, 8, 1, data.bytes(), 9));
  x.sync();
  snapshot_mark mark{50, 1, {{me}, {she}, {he}}, 1};
  x.hear(she, 1, install_snapshot{mark});
  x.group.installed(true, 50, x.now);
  x.carry();
  x.sync();
  x.hear(she, 1, entries_after(50, 1, 9, 1, data.bytes(), 59));
  x.sync();
  BOOST_TEST(x.seen.committed.back().index == 59u);
  BOOST_TEST(written<save_snapshot>(x).size() == 1u); // That of the copy.
}

BOOST_AUTO_TEST_CASE(who_is_too_far_behind_fetches_rows_before_the_mark) {
  replica x;
  x.sync();
  snapshot_mark mark{50, 1, {{me}, {she}, {he}}, 1};
  x.hear(she, 1, install_snapshot{mark});
  BOOST_REQUIRE(x.seen.install);
  BOOST_TEST((x.seen.install->mark == mark && x.seen.install->from == she));
  BOOST_TEST(written<save_snapshot>(x).empty());
  x.group.installed(true, 52, x.now);
  x.carry();
  auto marks = written<save_snapshot>(x);
  BOOST_REQUIRE(marks.size() == 1u);
  BOOST_TEST((marks[0].first == 1u && marks[0].last == 1u));
  BOOST_TEST(x.said<append_entries_result>().empty());
  x.sync();
  auto said = x.said<append_entries_result>();
  BOOST_REQUIRE(said.size() == 1u);
  BOOST_TEST(std::get<append_entries_result>(said[0].body).last_log_index == 50u);
  auto data = entry();
  x.hear(she, 1, entries_after(50, 1, 4, 1, data.bytes(), 54));
  x.sync();
  BOOST_REQUIRE(x.seen.committed.size() == 2u); // The rows had 51 and 52.
  BOOST_TEST(x.seen.committed[0].index == 53u);
}

BOOST_AUTO_TEST_CASE(a_configuration_that_fetched_rows_cover_holds_up_no_later_one) {
  replica x;
  x.sync();
  auto configuration = first_entry();
  auto change = *decode_entry(configuration.bytes());
  x.hear(she, 1, append_entries{1, 1, 1, {change}}); // Not committed yet, for all it knows.
  x.sync();
  x.hear(she, 1, install_snapshot{{50, 1, {{me}, {she}, {he}}, 2}});
  x.group.installed(true, 50, x.now);
  x.carry();
  x.lead();
  BOOST_TEST((x.group.change(change_kind::add_spare, node_id{4}, 1, x.now) == verdict::accepted));
}

BOOST_AUTO_TEST_CASE(who_cannot_fetch_rows_begins_again_from_disk) {
  replica x;
  x.hear(she, 1, install_snapshot{{50, 1, {{me}, {she}, {he}}, 1}});
  x.group.installed(false, 0, x.now);
  x.carry();
  BOOST_TEST(!x.seen.reload); // The first writes are still on their way.
  x.sync();
  BOOST_TEST(x.seen.reload);
}

BOOST_AUTO_TEST_CASE(a_log_that_was_cut_takes_only_what_is_new) {
  auto data = entry();
  replica x{options_of({}), cut_log(data)};
  x.hear(she, 1, entries_after(0, 0, 8, 1, data.bytes(), 8));
  auto appends = written<append_log>(x);
  BOOST_REQUIRE(appends.size() == 1u);
  BOOST_TEST(appends[0].first == 7u);
  BOOST_TEST(appends[0].entries.size() == 2u);
  x.sync();
  BOOST_TEST(x.seen.committed.front().index == 5u);
  BOOST_TEST(x.seen.committed.back().index == 8u);
}

// -- rows ----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(what_is_written_is_what_is_loaded) {
  auto options = options_of({me});
  options.snapshot_threshold = 8;
  options.snapshot_trailing = 3;
  memory_store disk;
  term_t term = 0;
  index_t last = 0;
  {
    replica x{options};
    for (uint64_t i = 0; i < 20; ++i) {
      x.sync();
      (void)x.group.propose(entry(), i, x.now);
      x.carry();
    }
    x.sync();
    for (auto& y : x.seen.writes)
      BOOST_REQUIRE(disk.write(std::vector{rows_of(shard, y)}).ok());
    for (auto& y : x.seen.committed)
      BOOST_REQUIRE(disk.write(std::vector{*rows_of(shard, y)}).ok());
    term = x.group.term();
    last = x.group.last_index();
  }
  persisted found;
  BOOST_REQUIRE(load_group(disk, shard, found).ok());
  BOOST_TEST(found.state.current_term == term);
  BOOST_REQUIRE(found.snapshot);
  BOOST_TEST(found.first > 1u);
  BOOST_TEST(found.marked() + found.entries.size() == last);
  BOOST_TEST(found.applied == last);
  replica again{options, found};
  BOOST_TEST(again.seen.fatal.empty());
  again.sync();
  again.sync();
  BOOST_TEST((again.group.role().kind == role_kind::leader));
  BOOST_TEST(again.seen.committed.empty()); // All of it is applied.
}

BOOST_AUTO_TEST_CASE(an_empty_disk_has_no_group) {
  memory_store disk;
  persisted found;
  BOOST_REQUIRE(load_group(disk, shard, found).ok());
  BOOST_TEST(found.state.current_term == 0u);
  BOOST_TEST(found.first == 1u);
  BOOST_TEST(found.entries.empty());
}

/// A vote that is forgotten can be given twice.
BOOST_AUTO_TEST_CASE(a_row_that_cannot_be_read_is_not_taken_for_none) {
  for (auto& at : {keys::hard_state(shard), keys::snapshot(shard), keys::applied(shard)}) {
    memory_store disk;
    disk.spoil(at);
    persisted found;
    BOOST_TEST((load_group(disk, shard, found).code == ec::storage_failed));
  }
}

BOOST_AUTO_TEST_CASE(an_entry_that_is_damaged_or_of_an_unknown_kind_does_not_load) {
  for (auto& row : {frame{"01234567"}, encode(log_entry{1, entry_kind{9}, {}}),
                    encode(log_entry{1, entry_kind::configuration, "nobody"})}) {
    memory_store disk;
    BOOST_REQUIRE(
      disk.write(std::vector{rows_of(shard, raft::write{1, append_log{1, {row}}})}).ok());
    persisted found;
    BOOST_TEST((load_group(disk, shard, found).code == ec::storage_failed));
  }
}

BOOST_AUTO_TEST_CASE(a_log_with_a_hole_does_not_load) {
  memory_store disk;
  auto put = [&](index_t at) {
    raft::write x{1, append_log{at, {first_entry()}}};
    BOOST_REQUIRE(disk.write(std::vector{rows_of(shard, x)}).ok());
  };
  persisted found;
  put(1);
  put(3);
  BOOST_TEST((load_group(disk, shard, found).code == ec::storage_failed));
  put(2);
  BOOST_TEST(load_group(disk, shard, found).ok());
  BOOST_TEST(found.entries.size() == 3u);
}

BOOST_AUTO_TEST_CASE(an_applied_entry_says_so_in_its_own_batch) {
  auto rows = rows_of(shard, committed_entry{9, 2, entry()});
  BOOST_REQUIRE(rows);
  BOOST_REQUIRE(rows->rows.size() == 2u);
  BOOST_TEST((rows->rows[0].key == keys::starts()));
  BOOST_TEST((rows->rows[1].key == keys::applied(shard)));
  BOOST_TEST(!rows_of(shard, committed_entry{9, 2, frame{"what is this for"}}));
}

BOOST_AUTO_TEST_SUITE_END()
