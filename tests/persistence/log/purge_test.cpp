// What a purge takes off the disk, and what it leaves alone.

#include "persistence/store_purge.hpp"
#include "tests/persistence/log/logged_fixture.hpp"
#include "tests/support/disk_search.hpp"
#include "tests/support/from_environment.hpp"

#include <boost/test/data/test_case.hpp>

#include <array>
#include <fstream>
#include <random>
#include <string>

namespace {

using namespace parley;
using namespace parley::testing;

/// Rows of the first size are in table files, and those of the second in blob files.
constexpr std::array<size_t, 2> row_sizes{400, 4000};

uint64_t bytes_written_by_process() {
  std::ifstream counters{"/proc/self/io"};
  std::string name;
  uint64_t value = 0;
  while (counters >> name >> value && name != "wchar:") {}
  return value;
}

struct purge_fixture : logged_fixture {
  std::mt19937_64 dice{1};
  conversation_id room = conversation_in(20, 5);

  /// Returns bytes that do not compress.
  std::string random_bytes(size_t size) {
    std::string result(size, 0);
    std::ranges::generate(result, [this] { return static_cast<char>(dice()); });
    return result;
  }

  /// Writes the first message of the conversation into a file, and returns a part of it.
  std::string put_secret(conversation_id in, size_t size) {
    auto value = random_bytes(size);
    effect change;
    change.put(keys::message(in, 1), frame{value});
    BOOST_REQUIRE_EQUAL(write(*rows, change).text, "");
    BOOST_REQUIRE_EQUAL(ingest_all(*rows).text, "");
    return value.substr(100, 32);
  }

  /// Adds messages to 256 rooms in turn.
  void fill(uint64_t bytes, size_t row_size) {
    for (seq_t seq = 2; (seq - 2) * 256 * row_size < bytes; ++seq) {
      effect change;
      for (unsigned i = 0; i < 256; ++i)
        change.put(keys::message(conversation_in(i / 4, 4 + i % 4), seq),
                   frame{random_bytes(row_size)});
      wait_until("the store takes rows", [&] { return write(*rows, change).ok(); });
    }
    BOOST_REQUIRE_EQUAL(ingest_all(*rows).text, "");
  }

  void erase_secret(conversation_id in, bool with_mark) {
    auto change = erase(keys::message(in, 1));
    if (with_mark)
      change.erase(keys::purge_mark(in));
    BOOST_REQUIRE_EQUAL(write(*rows, change).text, "");
  }

  void purge() {
    status result;
    wait_until("the purge ends",
               [&, job = std::shared_ptr{begin_purge(*rows)}] { return job->step(result); });
    BOOST_REQUIRE_EQUAL(result.text, "");
  }

  /// Closes the store, so that no file vanishes during the search.
  bool is_on_disk(const std::string& secret) {
    crash();
    auto result = !places_of(secret, dir).empty();
    BOOST_REQUIRE_EQUAL(open().text, "");
    return result;
  }

  size_t rows_of(conversation_id in) const {
    return numbers(*rows, keys::messages(in, 1, UINT32_MAX)).size();
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(purge_test, purge_fixture)

/// `PARLEY_MEGABYTES=1000` tests the promise of docs/operate/moderation.md.
BOOST_DATA_TEST_CASE(erasing_one_message_writes_a_small_part_of_the_store, row_sizes) {
  auto bytes = from_environment("PARLEY_MEGABYTES", 128) * 1'000'000;
  begin();
  auto secret = put_secret(room, sample);
  fill(bytes, sample);
  BOOST_REQUIRE_EQUAL(compact(*rows).text, ""); // So no compaction of its own is counted.
  BOOST_REQUIRE(is_on_disk(secret));
  auto messages = rows_of(room);

  auto before = bytes_written_by_process();
  erase_secret(room, true);
  purge();
  auto written = bytes_written_by_process() - before;
  BOOST_TEST_MESSAGE("rows of " << sample << " bytes: " << written << " of " << bytes);
  BOOST_TEST(written < std::max<uint64_t>(bytes / 10, 32 << 20));
  BOOST_TEST(!is_on_disk(secret));
  BOOST_TEST(rows_of(room) == messages - 1);
  BOOST_TEST(rows_of(conversation_in(20, 6)) == messages - 1);
}

BOOST_DATA_TEST_CASE(a_mark_outlasts_crashes_and_compactions, row_sizes) {
  begin();
  auto other = conversation_in(50, 4);
  std::array secrets{put_secret(room, sample), put_secret(other, sample)};
  fill(4 << 20, sample);
  erase_secret(room, true);
  BOOST_REQUIRE(is_on_disk(secrets[0]));
  BOOST_REQUIRE_EQUAL(ingest_all(*rows).text, "");
  fill(40 << 20, sample);
  erase_secret(other, true);
  crash();
  BOOST_REQUIRE_EQUAL(open().text, "");
  purge();
  BOOST_TEST(!is_on_disk(secrets[0]));
  BOOST_TEST(!is_on_disk(secrets[1]));
}

BOOST_AUTO_TEST_CASE(the_first_purge_after_an_upgrade_takes_what_has_no_mark) {
  BOOST_REQUIRE_EQUAL(open().text, "");
  BOOST_REQUIRE(write(*rows, put(keys::format(), 12)).ok());
  auto secret = put_secret(room, row_sizes[1]);
  fill(4 << 20, row_sizes[1]);
  erase_secret(room, false);
  BOOST_REQUIRE(write(*rows, put(keys::format(), record::format_version)).ok());
  BOOST_REQUIRE(is_on_disk(secret));
  purge();
  BOOST_TEST(!is_on_disk(secret));
}

BOOST_AUTO_TEST_SUITE_END()
