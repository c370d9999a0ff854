#include "persistence/backup/cluster/shard_upload.hpp"

#include "persistence/backup/cluster/cluster_restore.hpp"
#include "persistence/memory_store.hpp"
#include "schema/limits/backups.hpp"
#include "tests/persistence/rows.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(shard_upload_test)

using namespace parley;
using namespace parley::testing;

namespace {

using all_rows = std::map<std::string, std::string>;

all_rows rows_in(const row_view& from) {
  all_rows result;
  auto take = [&result](auto at, auto value) { return result.emplace(at, value).second; };
  BOOST_REQUIRE(from.scan(keys::everything(shard_id{0}), take).ok());
  return result;
}

/// Shard 0 with 4 MB of history in 40 rooms, and a first backup.
struct shard_with_history {
  static constexpr uint64_t rooms = 40;
  static constexpr seq_t old_messages = 25;

  temporary_directory dir;
  memory_store rows;
  changed_keys changed;
  shard_layouts layouts;
  std::unique_ptr<backup_target> target;
  std::mt19937_64 dice{1};
  std::vector<std::string> damage;
  shard_backup last;
  time_us now = 0;

  shard_with_history() {
    BOOST_REQUIRE(backup_target::open({dir.path().string(), {}, {}}, {}, target).ok());
    for (uint64_t room = 1; room <= rooms; ++room) {
      set_room(room, "title " + std::to_string(room) + ".", 0);
      for (seq_t seq = 1; seq <= old_messages; ++seq)
        set(message(room, seq), row_of_large_message(4 << 10, dice));
    }
    back_up();
  }

  static key message(uint64_t room, seq_t seq) {
    return keys::message(conversation_in(0, room), seq);
  }

  void set(const key& at, frame value) {
    effect change;
    change.put(at, std::move(value));
    changed_keys::write_scope tracked{&changed, {&change, 1}};
    BOOST_REQUIRE(write(rows, change).ok());
  }

  void set_room(uint64_t room, const std::string& title, uint64_t revisions) {
    record::conversation x;
    x.title = title;
    x.revisions = revisions;
    set(keys::conversation(conversation_in(0, room)), record::encode(x));
  }

  uint64_t back_up() {
    auto snapshot = changed.take(rows, shard_set{1});
    auto attempt = layouts.begin("place", snapshot, now);
    upload_source from{*snapshot.rows,
                       {},
                       [](uint64_t, uint64_t) { return status{}; },
                       false,
                       [this](const std::string& why) { damage.push_back(why); }};
    shard_layout layout;
    BOOST_REQUIRE(upload_shard(from, {0}, attempt.shards[0], *target, last, layout).ok());
    layouts.keep(attempt.number, {0}, std::move(layout));
    return last.uploaded;
  }

  stored_index index() const {
    stored_index result;
    BOOST_REQUIRE(target->read({0}, last.index, result).ok());
    return result;
  }

  all_rows restored() const {
    stored_backup from{target.get()};
    from.manifest.shards = {last};
    memory_store result;
    frame settings;
    auto go_on = [](uint64_t) { return status{}; };
    BOOST_REQUIRE(load_shards(from, {shard_set{1}, result, {}, go_on}, settings).ok());
    return rows_in(result);
  }

  /// Searches all rows of the last backup, also those that a delta replaces.
  bool backup_contains(std::string_view bytes) const {
    auto all = index();
    std::vector<effect> batch;
    for (auto names : {&all.pieces, &all.deltas})
      for (auto& name : *names) {
        backup_piece piece;
        BOOST_REQUIRE(target->read({0}, name, piece).ok());
        BOOST_REQUIRE(target->unpack({0}, name, piece, batch).ok());
      }
    auto has_bytes = [bytes](const row& x) { return x.value.bytes().find(bytes) != bytes.npos; };
    return std::ranges::any_of(batch,
                               [&](auto& x) { return std::ranges::any_of(x.rows, has_bytes); });
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_message_in_each_room_uploads_little_more_than_those, shard_with_history) {
  auto whole = last.uploaded;
  for (uint64_t room = 1; room <= rooms; ++room) {
    set(message(room, old_messages + 1), row_of_large_message(128, dice));
    set_room(room, "title " + std::to_string(room) + ".", 1);
  }
  BOOST_TEST(back_up() < whole / 100);
  BOOST_TEST((restored() == rows_in(rows)));
}

BOOST_FIXTURE_TEST_CASE(no_backup_keeps_what_was_erased_or_has_expired_before_it,
                        shard_with_history) {
  auto before = rows_in(rows);
  auto old = [&before](const key& at) { return before.at(std::string{at.bytes()}); };
  auto recent = row_of_large_message(128, dice);
  set(message(3, old_messages + 1), recent);
  back_up();
  std::vector<std::pair<std::string, std::function<void()>>> erasures{
    {old(message(1, 2)), [this] { set(message(1, 2), row_of_messages(2, 2)); }},
    {old(message(20, 2)), [this] { set(message(20, 2), {}); }},
    {std::string{recent.bytes()}, [this] { set(message(3, old_messages + 1), {}); }},
    {"title 7.", [this] { set_room(7, "", 0); }},
    {old(message(30, 1)), [this] { set(keys::reclaimed(conversation_in(0, 30)), number(9)); }}};
  for (auto& [bytes, erase] : erasures) {
    BOOST_TEST(backup_contains(bytes));
    erase();
    back_up();
    BOOST_TEST(!backup_contains(bytes));
  }
}

BOOST_FIXTURE_TEST_CASE(a_reused_piece_that_is_damaged_or_missing_is_replaced, shard_with_history) {
  auto pieces = index().pieces;
  auto folder = dir.path() / backup_target::folder_of({0});
  std::filesystem::resize_file(folder / pieces.front(), 50);
  std::filesystem::remove(folder / pieces.back());
  back_up();
  BOOST_TEST(damage.size() == 1u);
  BOOST_TEST((restored() == rows_in(rows)));
}

BOOST_FIXTURE_TEST_CASE(a_write_during_the_snapshot_is_in_the_next_backup, shard_with_history) {
  auto change = put(message(1, old_messages + 1), 1);
  {
    changed_keys::write_scope tracked{&changed, {&change, 1}};
    back_up();
    BOOST_REQUIRE(write(rows, change).ok());
  }
  back_up();
  BOOST_TEST((restored() == rows_in(rows)));
}

BOOST_FIXTURE_TEST_CASE(random_changes_and_failed_backups_restore_exactly, shard_with_history) {
  for (uint64_t round = 1; round <= 40; ++round) {
    for (auto count = dice() % 40; count != 0; --count) {
      auto room = dice() % (rooms + 2);
      auto what = dice() % 64;
      if (what == 0)
        set(message(room, 1 + dice() % old_messages), {});
      else if (what < 16)
        set_room(room, "title " + std::to_string(room) + ".", round);
      else if (what < 32)
        set(keys::list_entry({1, room}, 0, dice() % 2, {}), dice() % 2 ? number(1) : frame{});
      else
        set(message(room, old_messages + round), row_of_large_message(8 << (dice() % 10), dice));
    }
    if (dice() % 4 == 0) {
      layouts.begin("place", changed.take(rows, shard_set{1}), now);
      continue;
    }
    back_up();
    BOOST_REQUIRE((restored() == rows_in(rows)));
  }
}

BOOST_FIXTURE_TEST_CASE(too_many_keys_a_replaced_shard_or_a_week_make_the_backup_read_all_rows,
                        shard_with_history) {
  auto untracked = [this](seq_t seq) { BOOST_REQUIRE(write(rows, put(message(1, seq), 1)).ok()); };
  untracked(100);
  for (seq_t seq = 0; seq <= limits::backup_tracked_keys; ++seq)
    set(message(2, 100 + seq), {});
  back_up();
  BOOST_TEST((restored() == rows_in(rows)));
  untracked(101);
  effect replacing;
  replacing.cleared.push_back(keys::everything(shard_id{0}));
  { changed_keys::write_scope tracked{&changed, {&replacing, 1}}; }
  back_up();
  BOOST_TEST((restored() == rows_in(rows)));
  untracked(102);
  now += std::chrono::microseconds{limits::backup_reads_all_every}.count();
  back_up();
  BOOST_TEST((restored() == rows_in(rows)));
}

BOOST_AUTO_TEST_SUITE_END()
