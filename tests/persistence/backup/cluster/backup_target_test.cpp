#include "persistence/backup/cluster/backup_target.hpp"

#include "persistence/backup/cluster/pruning.hpp"
#include "persistence/backup/cluster/restore_point.hpp"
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
  const std::string older = std::string(32, 'o');
  const std::string newer = std::string(32, 'n');
  standing by;
  std::vector<std::string> skipped;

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
    manifest.incarnation = by.self;
    upload_source from{rows, {}, [](uint64_t, uint64_t) { return status{}; }};
    for (uint8_t i = 0; i < shard_count; ++i)
      BOOST_REQUIRE(upload_shard(from, {i}, *target, manifest.shards.emplace_back()).ok());
    BOOST_REQUIRE(target->write(manifest).ok());
    return manifest.shards.front();
  }

  /// Returns nothing unless the index and all of its pieces can be read.
  std::vector<std::string> pieces_of(const shard_backup& x) const {
    stored_index index;
    backup_piece piece;
    auto is_there = [&](auto& name) { return target->read({0}, name, piece).ok(); };
    auto is_whole =
      target->read({0}, x.index, index).ok() && std::ranges::all_of(index.pieces, is_there);
    return is_whole ? index.pieces : std::vector<std::string>{};
  }

  status prune(time_us now, bool may_go_on = true) const {
    return parley::prune(*target, {by, 1, now, [may_go_on] { return may_go_on; }});
  }

  /// Returns the times of the sound backups, in the order of their making.
  std::vector<time_us> times() const {
    std::vector<listed_backup> all;
    BOOST_REQUIRE(target->read_all(backup_target::current, all).ok());
    std::vector<time_us> result;
    for (auto& x : all)
      if (x.state.ok())
        result.push_back(x.manifest.time);
    return result;
  }

  void use(const key_list& keys) {
    BOOST_REQUIRE(
      backup_target::open({dir.path().string(), {}, shared_keys{keys}}, {}, target).ok());
  }

  void become_restore_of(time_us time) {
    by.self = {.id = incarnation::drawn_bit, .restored_from = time};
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
  stored_backup found;
  BOOST_TEST((choose_restore(*target, {2 * day}, found, skipped).code == ec::unknown_file));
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

BOOST_FIXTURE_TEST_CASE(the_backup_that_was_made_last_is_the_newest_whatever_the_clock_said,
                        shard_with_backups) {
  back_up(30 * day);
  back_up(2 * day);
  for (time_us before : {time_us{0}, 3 * day}) {
    stored_backup found;
    BOOST_TEST(choose_restore(*target, {before}, found, skipped).ok());
    BOOST_TEST(found.manifest.time == 2 * day);
  }
  BOOST_TEST(prune(2 * day).ok());
  BOOST_TEST(times() == std::vector{2 * day});
}

BOOST_FIXTURE_TEST_CASE(a_damaged_manifest_is_named_and_counts_as_no_backup, shard_with_backups) {
  back_up(day);
  back_up(2 * day);
  auto damaged = dir.path() / "backups" / backup_target::name_of_time(2 * day);
  std::filesystem::resize_file(damaged, 0);
  BOOST_TEST(target->admit(by, skipped).ok());
  BOOST_TEST(skipped == std::vector{damaged.string() + " is damaged"});
  BOOST_TEST(prune(2 * day).ok());
  BOOST_TEST(times() == std::vector{day});
  back_up(3 * day);
  BOOST_TEST(prune(3 * day).ok());
  BOOST_TEST(!std::filesystem::exists(damaged));
}

BOOST_FIXTURE_TEST_CASE(a_backup_replaces_a_damaged_piece_that_it_would_reuse, shard_with_backups) {
  add(1);
  auto first = back_up(day);
  std::filesystem::resize_file(dir.path() / backup_target::folder_of({0}) / pieces_of(first).at(0),
                               50);
  BOOST_TEST(pieces_of(first).empty());
  BOOST_TEST(!pieces_of(back_up(2 * day)).empty());
  BOOST_TEST(!pieces_of(first).empty());
}

BOOST_FIXTURE_TEST_CASE(an_undecided_restore_writes_only_until_its_original_has,
                        shard_with_backups) {
  back_up(day);
  become_restore_of(day);
  BOOST_TEST(target->admit(by, skipped).ok());
  back_up(2 * day);
  by = {};
  BOOST_TEST(target->admit(by, skipped).ok());
  back_up(3 * day);
  BOOST_TEST(prune(3 * day).ok());
  BOOST_TEST(times() == (std::vector{2 * day, 3 * day}));
  become_restore_of(day);
  BOOST_TEST((target->admit(by, skipped).code == ec::forbidden));
}

BOOST_FIXTURE_TEST_CASE(an_undecided_restore_spares_the_objects_of_a_running_backup,
                        shard_with_backups) {
  back_up(day);
  auto under_way = backup_target::folder_of({0}) + "piece";
  BOOST_REQUIRE(target->objects().put(under_way, "rows").ok());
  become_restore_of(day);
  BOOST_TEST(prune(9 * day).ok());
  BOOST_TEST(std::filesystem::exists(dir.path() / under_way));
  by.took_over = 9 * day;
  BOOST_TEST(prune(9 * day).ok());
  BOOST_TEST(!std::filesystem::exists(dir.path() / under_way));
}

BOOST_FIXTURE_TEST_CASE(the_first_backup_of_a_successor_fences_the_original, shard_with_backups) {
  back_up(day);
  back_up(2 * day);
  become_restore_of(day);
  by.took_over = 3 * day;
  BOOST_TEST(target->admit(by, skipped).ok());
  BOOST_TEST(hold_timeline(*target, {by}, {}).ok());
  BOOST_TEST((target->admit({}, skipped).code == ec::revoked));
}

BOOST_FIXTURE_TEST_CASE(a_successor_spares_the_originals_backups_for_a_day, shard_with_backups) {
  back_up(day);
  back_up(2 * day);
  become_restore_of(day);
  by.took_over = 3 * day;
  back_up(3 * day + 1);
  BOOST_TEST(prune(4 * day - 1).ok());
  BOOST_TEST(times() == (std::vector{day, 2 * day, 3 * day + 1}));
  BOOST_TEST(prune(4 * day).ok());
  BOOST_TEST(times() == std::vector{3 * day + 1});
}

BOOST_FIXTURE_TEST_CASE(an_outdated_key_restores_an_older_backup_only_on_request,
                        shard_with_backups) {
  use({older});
  back_up(day);
  use({newer, older});
  back_up(2 * day);
  use({older});
  stored_backup found;
  for (time_us before : {time_us{0}, 3 * day})
    BOOST_TEST((choose_restore(*target, {before}, found, skipped).code == ec::forbidden));
  BOOST_TEST(choose_restore(*target, {2 * day}, found, skipped).ok());
}

BOOST_FIXTURE_TEST_CASE(a_backup_with_another_key_is_spared_and_dropped_like_any_other,
                        shard_with_backups) {
  add(1);
  use({newer});
  auto unreadable = back_up(2 * day);
  use({older});
  become_restore_of(day);
  by.took_over = 3 * day;
  back_up(3 * day + 1);
  auto is_whole_after_pruning = [&](time_us now) {
    use({older});
    BOOST_TEST(prune(now).ok());
    use({newer});
    return !pieces_of(unreadable).empty();
  };
  BOOST_TEST(is_whole_after_pruning(4 * day - 1));
  BOOST_TEST(times() == std::vector{2 * day});
  BOOST_TEST(is_whole_after_pruning(4 * day));
  BOOST_TEST(times().empty());
  BOOST_TEST(is_whole_after_pruning(5 * day - 1));
  BOOST_TEST(!is_whole_after_pruning(5 * day + 1));
}

BOOST_FIXTURE_TEST_CASE(a_kept_backup_stays_whole_while_its_key_is_away, shard_with_backups) {
  add(1);
  use({older});
  auto first = back_up(day);
  use({newer});
  back_up(2 * day);
  BOOST_TEST(parley::prune(*target, {by, 2, 4 * day, [] { return true; }}).ok());
  use({newer, older});
  BOOST_TEST(!pieces_of(first).empty());
  BOOST_TEST(prune(4 * day).ok());
  BOOST_TEST(prune(6 * day).ok());
  BOOST_TEST(pieces_of(first).empty());
}

BOOST_AUTO_TEST_SUITE_END()
