#include "actors/storage/archiver.hpp"

#include "persistence/rocks/rocks_store.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"
#include "tests/actors/fixture.hpp"
#include "tests/support/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(archiver_test)

using namespace parley;

namespace {

std::shared_ptr<store> open_in(const std::filesystem::path& dir) {
  std::unique_ptr<store> result;
  rocks_options options;
  options.reserve_bytes = 0;
  BOOST_REQUIRE(open_rocks_store(dir, options, result).ok());
  return result;
}

/// A node with a real disk, and who makes backups of it.
struct archive_fixture {
  testing::temp_dir place;
  std::filesystem::path data = place.path() / "data";
  std::shared_ptr<store> rows = open_in(data);
  std::shared_ptr<file_store> files;
  node_fixture node{rows};
  std::shared_ptr<backup_board> board = std::make_shared<backup_board>();
  archiver_actor who;

  archive_fixture() {
    std::unique_ptr<file_store> opened;
    BOOST_REQUIRE(file_store::open(data, 0, nullptr, opened).ok());
    files = std::move(opened);
    who = node.system.spawn(archiver, backup_source{data, rows, files, nullptr, 0}, board);
    node.guests.push_back(caf::actor_cast<caf::actor>(who));
  }

  /// As an admin session does.
  void ask_for(const std::filesystem::path& where, uint64_t rate) {
    BOOST_REQUIRE(board->begin(where));
    caf::anon_send(who, make_backup{where, rate, 0});
    node.run();
  }

  /// Rows of so many bytes, which do not compress.
  void write(size_t bytes) {
    effect change;
    for (uint64_t i = 0; i < bytes / 4096; ++i) {
      std::string value;
      while (value.size() < 4096)
        value += make_token();
      change.put(keys::message({1, 1}, i), frame{value});
    }
    BOOST_REQUIRE(rows->write({&change, 1}, store::space::free).ok());
  }
};

using state = admin::backup_status::state;

} // namespace

BOOST_FIXTURE_TEST_SUITE(archiver_suite, archive_fixture)

BOOST_AUTO_TEST_CASE(copies_no_faster_than_it_was_told) {
  constexpr uint64_t rate = 1 << 20;
  write(8 * rate);
  ask_for(place.path() / "backups", rate);
  uint64_t last = 0;
  for (int second = 1; board->now().is == state::running; ++second) {
    auto copied = board->now().copied;
    BOOST_TEST(copied <= second * rate + limits::file_step_bytes);
    BOOST_TEST((copied > last || second == 1));
    last = copied;
    node.pass(std::chrono::seconds{1});
  }
  BOOST_TEST((board->now().is == state::made));
  BOOST_TEST(board->now().milliseconds > 7'000u);
  BOOST_TEST(board->now().copied > 8 * rate);
}

BOOST_AUTO_TEST_CASE(takes_the_next_one_after_one_that_failed) {
  auto nowhere = place.path() / "no" / "disk";
  ask_for(nowhere, 0);
  BOOST_TEST((board->now().is == state::failed));
  BOOST_TEST(board->now().text.starts_with("cannot make " + nowhere.string()));
  ask_for(place.path() / "backups", 0);
  BOOST_TEST((board->now().is == state::made));
  BOOST_TEST(board->now().text == "");
  BOOST_TEST(board->now().count == 2u);
  BOOST_TEST(board->now().number == 1u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
