#include "persistence/memory_store.hpp"
#include "persistence/rocks/rocks_metrics.hpp"
#include "persistence/store_purge.hpp"
#include "tests/persistence/log/logged_fixture.hpp"
#include "tests/support/from_environment.hpp"

#include <deque>
#include <random>

BOOST_FIXTURE_TEST_SUITE(logged_store_test, parley::testing::logged_fixture)

using namespace parley;
using namespace parley::testing;
namespace fs = std::filesystem;

// -- when there is a log ----------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_store_that_a_release_may_open_has_no_log) {
  BOOST_REQUIRE(open().ok());
  BOOST_REQUIRE(write(*rows, put(keys::format(), 10)).ok());
  write_messages(1, 3);
  BOOST_TEST(!fs::exists(log_directory(dir)));
  BOOST_REQUIRE(begin_log(*rows).ok());
  write_messages(4, 5);
  BOOST_TEST(segments().size() == 1u);
  crash();
  BOOST_REQUIRE(open().ok());
  BOOST_TEST(messages() == 5u);
}

BOOST_AUTO_TEST_CASE(a_node_of_a_cluster_begins_it_when_all_have_agreed) {
  BOOST_REQUIRE(open().ok());
  BOOST_REQUIRE(write(*rows, put(keys::identity(), 1)).ok());
  BOOST_REQUIRE(write(*rows, put(keys::agreed_format(), 10)).ok());
  BOOST_REQUIRE(begin_log(*rows).ok());
  BOOST_REQUIRE(write_behind(*rows, put(message(1), 1)).ok());
  BOOST_TEST(!fs::exists(log_directory(dir)));
  BOOST_REQUIRE(write(*rows, put(keys::agreed_format(), record::format_with_log)).ok());
  BOOST_TEST(fs::exists(log_directory(dir)));
  crash();
  BOOST_REQUIRE(open().ok());
  BOOST_TEST(messages() == 1u);
}

BOOST_AUTO_TEST_CASE(a_cached_view_has_all_rows_or_says_that_they_are_not_in_memory) {
  auto all = keys::messages(conversation_in(3), 1, UINT32_MAX);
  begin();
  write_messages(1, 3);
  BOOST_TEST(numbers(*rows->cached_view(), all).size() == 3u);
  BOOST_REQUIRE(compact(*rows).ok());
  BOOST_REQUIRE(open().ok());
  write_messages(4, 4);
  auto ignore = [](auto, auto) { return true; };
  BOOST_TEST((rows->cached_view()->scan(all, ignore).code == ec::retry));
  BOOST_TEST((rows->cached_view()->get(message(2), ignore).code == ec::retry));
  BOOST_TEST(messages() == 4u);
  BOOST_TEST(numbers(*rows->cached_view(), all).size() == 4u);
}

BOOST_AUTO_TEST_CASE(a_cached_view_invents_no_row_for_a_table_file_that_is_not_open) {
  options.families = shard_count; // Each has a file, and RocksDB opens only 16 at its start.
  auto row = [](uint8_t shard, seq_t seq) { return keys::message(conversation_in(shard), seq); };
  begin();
  for (uint8_t shard = 0; shard < shard_count; ++shard)
    for (seq_t seq : {1, 3})
      BOOST_REQUIRE(write(*rows, put(row(shard, seq), seq)).ok());
  BOOST_REQUIRE(compact(*rows).ok());
  BOOST_REQUIRE(open().ok());
  for (uint8_t shard = 0; shard < shard_count; ++shard)
    for (seq_t seq : {1, 2}) {
      std::optional<std::string> cached;
      auto done = read_row(*rows->cached_view(), row(shard, seq), cached);
      BOOST_TEST((done.ok() ? cached.has_value() == (seq == 1) : done.code == ec::retry));
      BOOST_TEST(!(cached && cached->empty()));
    }
}

BOOST_AUTO_TEST_CASE(a_later_format_that_is_only_in_the_log_is_refused) {
  begin();
  BOOST_REQUIRE(write(*rows, put(keys::format(), 77)).ok());
  crash();
  BOOST_TEST(open().text.find("has format 77") != std::string::npos);
}

// -- reading ------------------------------------------------------------------------------------

using found_rows = std::vector<std::pair<std::string, std::string>>;

/// Returns the rows of a range that scan (at most `most`), last and get show.
found_rows look_at(const row_view& rows, const key_range& range, size_t most) {
  found_rows result;
  auto note = [&](std::string_view name, std::string_view value) {
    result.emplace_back(name, value);
    return result.size() < most;
  };
  BOOST_REQUIRE(rows.scan(range, note).ok());
  BOOST_REQUIRE(rows.last(range, note).ok());
  BOOST_REQUIRE(rows.get(range.from, note).ok());
  return result;
}

/// Random changes of few rows in three shards.
struct dice_for_rows {
  std::mt19937_64 dice;

  uint64_t any(uint64_t below) {
    return dice() % below;
  }

  conversation_id any_room() {
    return conversation_in(static_cast<unsigned>(any(3)) * 31, any(3));
  }

  key any_key() {
    auto room = any_room();
    return std::array{keys::message(room, any(12)), keys::member(room, {any(4), 0}),
                      keys::log_entry(shard_of(room), any(12)), keys::conversation(room)}[any(4)];
  }

  key_range any_range() {
    auto room = any_room();
    return std::array{keys::messages(room, any(12), any(12)), keys::members(room),
                      keys::log_entries(shard_of(room), any(12), any(12)),
                      keys::everything(shard_of(room))}[any(4)];
  }

  std::vector<effect> any_batch() {
    std::vector<effect> result(1 + any(3));
    for (auto& x : result) {
      if (auto range = any_range(); any(25) == 0 && range.from < range.to)
        x.cleared.push_back(range);
      for (auto rows = any(5); rows != 0; --rows)
        x.put(any_key(), any(4) == 0 ? frame{} : number(dice()));
    }
    return result;
  }
};

BOOST_AUTO_TEST_CASE(agrees_with_the_store_in_memory_through_ingestions_crashes_and_snapshots) {
  auto first = from_environment("PARLEY_FIRST_SEED", 1);
  for (auto seed = first; seed < first + from_environment("PARLEY_SEEDS", 3); ++seed) {
    BOOST_TEST_INFO_SCOPE("PARLEY_FIRST_SEED=" << seed);
    dice_for_rows dice{std::mt19937_64{seed}};
    rows.reset();
    dir = place.path() / std::to_string(seed);
    options.families = 1 + dice.any(3);
    options.memtable_bytes = (16 << 10) << dice.any(4);
    options.log_bytes = 2 << 20;
    options.cipher = dice.any(2) == 0 ? some_cipher() : nullptr;
    begin();
    memory_store model;
    std::deque<std::array<std::unique_ptr<const row_view>, 2>> moments;
    for (int step = 0; step < 1500; ++step) {
      auto batch = dice.any_batch();
      BOOST_REQUIRE(rows->write(batch).ok() && model.write(batch).ok());
      if (dice.any(50) == 0)
        moments.push_back({rows->snapshot(), model.snapshot()});
      if (moments.size() > 3)
        moments.pop_front();
      if (dice.any(300) == 0) {
        moments.clear();
        crash();
        BOOST_REQUIRE_EQUAL(open().text, "");
      }
      auto range = dice.any_range();
      auto most = 1 + dice.any(30);
      BOOST_REQUIRE(look_at(*rows, range, most) == look_at(model, range, most));
      for (auto& [real, expected] : moments)
        BOOST_REQUIRE(look_at(*real, range, most) == look_at(*expected, range, most));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_reader_of_a_stopped_node_sees_the_log_and_changes_nothing) {
  begin();
  write_messages(1, 5);
  crash();
  auto before = read_file(segments().at(0));
  std::unique_ptr<const row_view> read;
  BOOST_REQUIRE_EQUAL(open_to_read(dir, options, read).text, "");
  BOOST_TEST(look_at(*read, keys::messages(conversation_in(3), 1, 9), 9).size() == 5u + 2);
  BOOST_TEST((read_file(segments().at(0)) == before));
  BOOST_TEST(!fs::exists(sorting_directory(dir)));
}

// -- the disk -----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(rows_that_are_written_behind_wait_for_an_ingestion) {
  begin();
  BOOST_REQUIRE(write_behind(*rows, put(message(1), 1)).ok());
  BOOST_REQUIRE(ingest_all(*rows).ok());
  BOOST_REQUIRE(write_behind(*rows, put(message(2), 2)).ok());
  crash();
  BOOST_REQUIRE(open().ok());
  BOOST_TEST(messages() == 1u);
  BOOST_REQUIRE(write_behind(*rows, put(message(2), 2)).ok());
  BOOST_REQUIRE(open().ok()); // Closing it ingests.
  BOOST_TEST(messages() == 2u);
}

BOOST_AUTO_TEST_CASE(segments_are_reused_so_the_log_keeps_its_size) {
  options.log_bytes = 1 << 20;
  begin();
  write_messages(1, 1500); // Six times that size.
  BOOST_TEST(metrics_of(*rows).flushes >= 10u);
  crash();
  uint64_t bytes = 0;
  for (auto& x : segments())
    bytes += fs::file_size(x);
  BOOST_TEST(bytes <= options.log_bytes);
  BOOST_REQUIRE_EQUAL(open().text, "");
  BOOST_TEST(messages() == 1500u);
}

BOOST_AUTO_TEST_CASE(a_batch_may_be_larger_than_a_segment) {
  options.log_bytes = 1 << 20;
  begin();
  write_messages(1, 1);
  effect large;
  large.put(message(2), frame{std::string(200 << 10, 'x')});
  BOOST_REQUIRE(write(*rows, large).ok());
  write_messages(3, 3);
  crash();
  BOOST_REQUIRE_EQUAL(open().text, "");
  BOOST_TEST(messages() == 3u);
}

BOOST_AUTO_TEST_CASE(a_failed_ingestion_stops_writes_and_loses_nothing) {
  begin();
  write_messages(1, 5);
  fs::remove(sorting_directory(dir));
  BOOST_TEST((ingest_all(*rows).code == ec::storage_failed));
  BOOST_TEST((rows->condition().code == ec::storage_failed));
  BOOST_TEST((write(*rows, put(message(6), 6)).code == ec::storage_failed));
  BOOST_TEST(messages() == 5u);
  BOOST_REQUIRE_EQUAL(open().text, "");
  BOOST_TEST(messages() == 5u);
}

BOOST_AUTO_TEST_CASE(a_purge_leaves_erased_text_in_no_file) {
  options.log_bytes = 1 << 20;
  begin();
  auto files_with_it = [this] {
    size_t result = 0;
    for (auto& x : fs::recursive_directory_iterator{dir})
      result += x.is_regular_file() && read_file(x.path()).find("a secret") != std::string::npos;
    return result;
  };
  for (seq_t seq = 1; seq <= 100; ++seq) { // Free, full and current segments have it.
    effect secret;
    secret.put(message(seq), frame{"a secret"});
    BOOST_REQUIRE(write(*rows, secret).ok());
  }
  effect erased;
  for (seq_t seq = 1; seq <= 100; ++seq)
    erased.put(message(seq), number(seq));
  erased.erase(keys::purge_mark(conversation_in(3)));
  BOOST_REQUIRE(write(*rows, erased).ok());
  BOOST_TEST(read_file(segments().at(0)).find("a secret") != std::string::npos);
  status result;
  wait_until("the purge ends",
             [&, purge = std::shared_ptr{begin_purge(*rows)}] { return purge->step(result); });
  BOOST_TEST(result.text == "");
  write_messages(101, 101);
  crash();
  BOOST_TEST(files_with_it() == 0u);
  BOOST_REQUIRE_EQUAL(open().text, "");
  BOOST_TEST(messages() == 101u);
}

BOOST_AUTO_TEST_SUITE_END()
