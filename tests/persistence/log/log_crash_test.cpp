#include "tests/persistence/log/logged_fixture.hpp"
#include "tests/support/from_environment.hpp"
#include "tests/support/power_cut.hpp"
#include "tests/support/read_row.hpp"

#include <csignal>
#include <fstream>
#include <random>

// store_writer has tails and segments so small that it ingests and reuses them all the time. It is
// killed at named moments or loses its power, and this process counts what it had acknowledged.

BOOST_AUTO_TEST_SUITE(log_crash_test)

using namespace parley;
using namespace parley::testing;

struct dying_writer : logged_fixture {
  uint64_t first_seed = from_environment("PARLEY_FIRST_SEED", 1);
  uint64_t rounds = from_environment("PARLEY_SEEDS", 2);
  std::mt19937_64 dice{first_seed};
  uint64_t whole = 0; ///< The last batch that the store has.

  dying_writer() {
    options.families = 2;
    options.memtable_bytes = 64 << 10;
    options.log_bytes = 512 << 10;
    options.cipher = first_seed % 2 == 0 ? some_cipher() : nullptr;
    begin();
    rows.reset();
  }

  std::vector<std::string> command() const {
    return {STORE_WRITER,
            dir,
            std::to_string(options.families),
            std::to_string(options.memtable_bytes),
            std::to_string(options.log_bytes),
            std::to_string(whole + 1),
            "at-once",
            options.cipher ? "encrypted" : "plain"};
  }

  uint64_t acknowledged(const child_process& writer) const {
    return whole + static_cast<uint64_t>(std::ranges::count(writer.out(), '\n'));
  }

  /// Opens it only to read, so that the next writer has to recover by itself.
  void count_batches(const child_process& writer) {
    std::unique_ptr<const row_view> found;
    BOOST_REQUIRE_EQUAL(open_to_read(dir, options, found).text, "");
    std::vector<uint64_t> counts;
    for (unsigned shard = 0; shard < shard_count; shard += 8) {
      auto& count = counts.emplace_back();
      auto in_order = [&count](auto, std::string_view x) { return number_in(x) == ++count; };
      BOOST_REQUIRE(found->scan(keys::messages(conversation_in(shard), 1, 1 << 30), in_order).ok());
    }
    BOOST_REQUIRE_EQUAL(std::ranges::min(counts), std::ranges::max(counts));
    BOOST_REQUIRE_GE(counts[0], acknowledged(writer));
    BOOST_REQUIRE_LE(counts[0], acknowledged(writer) + 1);
    whole = counts[0];
  }
};

BOOST_FIXTURE_TEST_CASE(a_kill_at_a_named_moment_loses_nothing, dying_writer) {
  for (uint64_t round = 0; round < rounds; ++round)
    for (auto [point, times] : {std::pair{"sync", 200u},
                                {"synced", 200},
                                {"record", 200},
                                {"table", 12},
                                {"link", 12},
                                {"linked", 12},
                                {"manifest", 12},
                                {"unlink", 12}}) {
      auto when = point + (":" + std::to_string(1 + dice() % times));
      BOOST_TEST_INFO_SCOPE("PARLEY_FIRST_SEED=" << first_seed << ", " << when);
      child_process writer{command(), preload(DIES_AT, {"DIES_AT=" + when})};
      BOOST_REQUIRE_MESSAGE(writer.wait() == 128 + SIGKILL, writer.err());
      count_batches(writer);
    }
}

BOOST_FIXTURE_TEST_CASE(a_power_cut_loses_nothing, dying_writer) {
  auto account = place.path() / "account";
  for (uint64_t round = 0; round < rounds; ++round)
    for (auto how : {kept::nothing, kept::parts, kept::parts, kept::all}) {
      BOOST_TEST_INFO_SCOPE("PARLEY_FIRST_SEED=" << first_seed << ", round " << round);
      child_process writer{command(),
                           preload(FORGETFUL_DISK, {"FORGETFUL_DISK=" + dir.string(),
                                                    "FORGETFUL_DISK_ACCOUNT=" + account.string()})};
      wait_until("batches are written",
                 [&, enough = whole + 1 + dice() % 300] { return acknowledged(writer) >= enough; });
      writer.kill();
      rewind(dir, account, how, dice());
      count_batches(writer);
    }
}

/// An ingestion syncs the manifest twice. At the second time that names its files.
BOOST_FIXTURE_TEST_CASE(a_failed_sync_of_the_manifest_leaves_a_store_that_opens, dying_writer) {
  auto mark = place.path() / "fails";
  for (auto spared : {"0", "1", "2", "3"}) {
    std::filesystem::remove(mark);
    child_process writer{command(), preload(BAD_DISK, {"BAD_DISK_SYNC_FAILS=" + mark.string(),
                                                       "BAD_DISK_FAILS_FOR=MANIFEST-",
                                                       std::string{"BAD_DISK_SPARES="} + spared})};
    wait_until("a batch is written", [&] { return acknowledged(writer) != whole; });
    std::ofstream{mark} << "now";
    BOOST_TEST(writer.wait() == 1);
    count_batches(writer);
  }
  BOOST_TEST(open().text == "");
}

BOOST_AUTO_TEST_SUITE_END()
