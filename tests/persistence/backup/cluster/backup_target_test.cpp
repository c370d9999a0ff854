#include "persistence/backup/cluster/backup_target.hpp"

#include "persistence/backup/cluster/shard_upload.hpp"
#include "persistence/memory_store.hpp"
#include "schema/limits/backups.hpp"
#include "tests/persistence/rows.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(backup_target_test)

using namespace parley;
using namespace parley::testing;

namespace {

constexpr time_us day = std::chrono::microseconds{limits::backup_dropped_for}.count();

struct shard_with_backups {
  temporary_directory dir;
  memory_store rows;
  std::unique_ptr<backup_target> target;
  std::mt19937_64 dice{1};

  shard_with_backups() {
    BOOST_REQUIRE(backup_target::open({dir.path().string(), {}, {}}, {}, target).ok());
  }

  void add(seq_t seq) {
    effect change;
    change.put(keys::message(conversation_in(0), seq), row_of_large_message(16 << 10, dice));
    BOOST_REQUIRE(write(rows, change).ok());
  }

  shard_backup back_up(time_us time) {
    backup_manifest manifest{record::format_version, time};
    upload_source from{rows, {}, [](uint64_t, uint64_t) { return status{}; }};
    for (uint8_t i = 0; i < shard_count; ++i)
      BOOST_REQUIRE(upload_shard(from, {i}, *target, manifest.shards.emplace_back()).ok());
    BOOST_REQUIRE(target->write(manifest).ok());
    return manifest.shards.front();
  }

  /// Returns nothing unless the index and all of its pieces can be read.
  std::vector<std::string> pieces_of(const shard_backup& x) const {
    shard_index index;
    backup_piece piece;
    auto is_there = [&](auto& name) { return target->read({0}, name, piece).ok(); };
    auto is_whole =
      target->read({0}, x.index, index).ok() && std::ranges::all_of(index.pieces, is_there);
    return is_whole ? index.pieces : std::vector<std::string>{};
  }

  status prune(time_us now, bool may_go_on = true) const {
    return target->prune(1, now, [may_go_on] { return may_go_on; });
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_row_at_the_front_moves_no_later_piece, shard_with_backups) {
  for (seq_t seq = 2; seq < 500; ++seq)
    add(seq);
  auto before = pieces_of(back_up(day));
  add(1);
  auto after = pieces_of(back_up(2 * day));
  BOOST_REQUIRE_GT(before.size(), 3u);
  BOOST_TEST(after.front() != before.front());
  BOOST_TEST(std::equal(before.begin() + 1, before.end(), after.begin() + 1, after.end()));
}

BOOST_FIXTURE_TEST_CASE(a_dropped_backup_keeps_its_objects_for_a_day, shard_with_backups) {
  add(1);
  auto old = back_up(day);
  add(2);
  auto kept = back_up(2 * day);
  BOOST_TEST(prune(2 * day).ok());
  backup_manifest found;
  BOOST_TEST((target->read_newest(2 * day, found).code == ec::unknown_file));
  BOOST_TEST(prune(3 * day - 1).ok());
  BOOST_TEST(!pieces_of(old).empty());
  BOOST_TEST(!prune(3 * day + 1, false).ok());
  BOOST_TEST(!pieces_of(old).empty());
  BOOST_TEST(prune(3 * day + 1).ok());
  BOOST_TEST(pieces_of(old).empty());
  BOOST_TEST(!pieces_of(kept).empty());
}

BOOST_FIXTURE_TEST_CASE(nothing_is_pruned_while_an_index_cannot_be_read, shard_with_backups) {
  add(1);
  auto only = back_up(day);
  auto piece = dir.path() / backup_target::folder_of({0}) / pieces_of(only).at(0);
  std::filesystem::resize_file(piece.parent_path() / only.index, 9);
  BOOST_TEST((prune(9 * day).code == ec::file_damaged));
  BOOST_TEST(std::filesystem::exists(piece));
}

BOOST_AUTO_TEST_SUITE_END()
