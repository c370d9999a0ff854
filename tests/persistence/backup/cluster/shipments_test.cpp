#include "persistence/backup/cluster/shipments.hpp"

#include "persistence/backup/cluster/change_upload.hpp"
#include "persistence/backup/cluster/cluster_restore.hpp"
#include "persistence/backup/cluster/pruning.hpp"
#include "persistence/memory_store.hpp"
#include "schema/rows/effect_codec.hpp"
#include "tests/persistence/rows.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(shipments_test)

using namespace parley;
using namespace parley::testing;

namespace {

constexpr time_us second = 1'000'000;
constexpr time_us two_days = 2 * std::chrono::microseconds{limits::backup_dropped_for}.count();
constexpr size_t small_backlog = 4096;

/// A single node whose one row counts the seconds: beat N is raised at second N, and then the row
/// becomes N.
struct counting_node {
  temporary_directory dir;
  memory_store rows;
  change_backlog backlog{small_backlog};
  std::unique_ptr<backup_target> target;
  upload_source source{rows, {}, [](uint64_t, uint64_t) { return status{}; }};
  key counter = keys::message(conversation_in(5), 1);
  shipment next{.positions = std::vector<uint64_t>(shard_count), .format = record::format_version};
  uint64_t shipped = 0;

  counting_node() {
    BOOST_REQUIRE(backup_target::open({dir.path().string(), {}, {}}, {}, target).ok());
    backlog.keep(true);
    ship_at(1);
  }

  time_us now() const {
    return static_cast<time_us>(backlog.beat()) * second;
  }

  void commit(const effect& change) {
    BOOST_REQUIRE(backlog.write(rows, {&change, 1}, store::space::free).ok());
  }

  void count_to(uint64_t beat) {
    while (backlog.beat() < beat) {
      backlog.raise_beat(backlog.beat() + 1);
      next.moments.push_back({backlog.beat(), now()});
      commit(put(counter, backlog.beat()));
    }
  }

  shipment_name ship_at(uint64_t beat) {
    count_to(beat);
    shipment_name name{0, beat, std::exchange(shipped, beat), now()};
    auto after = next.positions;
    next.positions[0] = backlog.last({0});
    BOOST_REQUIRE(upload_changes(backlog,
                                 {shard_set{1}, after, next.positions, name.prefix_of({1})}, source,
                                 target->objects(), next)
                    .ok());
    BOOST_REQUIRE(target->objects().put(name.path(), encode(next).bytes()).ok());
    backlog.drop({0}, next.positions[0]);
    backlog.tidy();
    next = {.positions = next.positions, .format = next.format};
    return name;
  }

  void back_up(bool is_extra = false) {
    backup_manifest x{.format = record::format_version,
                      .time = now() + second / 2,
                      .after = shipped,
                      .beat = backlog.beat(),
                      .extra = is_extra};
    for (uint8_t i = 0; i < shard_count; ++i)
      BOOST_REQUIRE(upload_shard(source, {i}, *target, x.shards.emplace_back()).ok());
    BOOST_REQUIRE(target->write(x).ok());
  }

  /// Returns the restored count, or the end of the refusal, which is the nearest moment.
  std::string count_at(time_us seconds) const {
    stored_backup from;
    frame settings;
    std::vector<std::string> skipped;
    memory_store restored;
    auto done = choose_restore(*target, {.at = seconds * second}, from, skipped);
    if (done.ok())
      done = load_shards(
        from, {shard_set{}.set(5), restored, {}, [](uint64_t) { return status{}; }}, settings);
    return done.ok() ? std::to_string(last_number(restored, keys::with_prefix(counter)))
                     : done.text.substr(done.text.rfind('T') + 1);
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(names_of_shipments_do_not_change) {
  shipment_name name{0xab, 0x100000002, 0x100000001, 0x10};
  BOOST_TEST(name.path()
             == "shipments/00000000000000ab-0000000100000002-0000000100000001-0000000000000010");
  BOOST_TEST(name.prefix_of({7}) == "changes/00000000000000ab-0000000100000002.7.");
  BOOST_TEST(shipment_name::parse(name.path()).value().previous == name.previous);
  BOOST_TEST(!shipment_name::parse(name.path() + ".copy"));
}

BOOST_AUTO_TEST_CASE(an_entry_keeps_its_stamp_and_its_rows_when_it_is_packed) {
  for (size_t bytes : {8, 64'000}) {
    effect change;
    change.put(keys::format(), frame{std::string(bytes, 'x')});
    auto entry = make_entry({&change, 1}, 77);
    BOOST_TEST(entry.size_bytes() < 1000u);
    BOOST_TEST(beat_of(entry) == 77u);
    BOOST_TEST(decode_effects(entry).value().bytes == bytes);
  }
}

BOOST_FIXTURE_TEST_CASE(each_second_has_all_earlier_changes_and_no_later_one, counting_node) {
  count_to(3);
  back_up();
  ship_at(6);
  ship_at(9);
  for (time_us at = 4; at <= 9; ++at)
    BOOST_TEST(count_at(at) == std::to_string(at - 1));
  BOOST_TEST(count_at(0) == "8");
  BOOST_TEST(count_at(2) == "00:00:03Z");
  BOOST_TEST(count_at(10) == "00:00:09Z");
}

BOOST_FIXTURE_TEST_CASE(the_way_around_damage_is_the_shipment_before_or_the_next_backup,
                        counting_node) {
  back_up();
  ship_at(3);
  std::filesystem::resize_file(dir.path() / (ship_at(6).prefix_of({1}) + "p0"), 9);
  ship_at(9);
  back_up();
  ship_at(12);
  BOOST_TEST(count_at(4) == "00:00:03Z");
  BOOST_TEST(count_at(8) == "00:00:09Z");
  BOOST_TEST(count_at(3) == "2");
  BOOST_TEST(count_at(9) == "9");
  BOOST_TEST(count_at(0) == "11");
}

BOOST_FIXTURE_TEST_CASE(a_backup_that_no_shipment_continues_hides_no_later_change, counting_node) {
  back_up();
  ship_at(3);
  count_to(5);
  auto end_of_chain = std::exchange(shipped, 0); // A new leader has not found it yet.
  back_up();
  shipped = end_of_chain;
  BOOST_TEST(count_at(0) == "5");
  ship_at(9);
  BOOST_TEST(count_at(5) == "5");
  BOOST_TEST(count_at(7) == "6");
  BOOST_TEST(count_at(0) == "8");
}

BOOST_AUTO_TEST_CASE(of_two_shipments_that_continue_the_same_one_the_later_counts) {
  auto chain =
    shipments::chain_after(1, {{0, 1, 0}, {0, 2, 1}, {0, 3, 1}, {0, 4, 3}, {0, 5, 0}, {0, 6, 5}});
  BOOST_REQUIRE(chain.size() == 2u);
  BOOST_TEST(chain.front().beat == 3u);
  BOOST_TEST(chain.back().beat == 4u);
}

BOOST_FIXTURE_TEST_CASE(changes_go_with_the_last_backup_before_them_and_extra_ones_do_not_count,
                        counting_node) {
  back_up();
  auto old = dir.path() / (ship_at(3).prefix_of({1}) + "p0");
  ship_at(5);
  back_up();
  ship_at(8);
  back_up(true);
  for (auto time : {two_days, 2 * two_days}) {
    BOOST_TEST(std::filesystem::exists(old));
    BOOST_TEST(prune(*target, {{}, 1, time, [] { return true; }}).ok());
  }
  BOOST_TEST(!std::filesystem::exists(old));
  BOOST_TEST(count_at(7) == "6");
}

BOOST_FIXTURE_TEST_CASE(a_full_backlog_refuses_no_write_and_admits_its_gap, counting_node) {
  count_to(1000);
  BOOST_TEST(backlog.bytes() < 2 * small_backlog);
  BOOST_TEST(!backlog.continues({0}, next.positions[0]));
  backlog.tidy();
  BOOST_TEST(backlog.bytes() == 0u);
  auto last = backlog.last({0});
  count_to(1001);
  BOOST_TEST(backlog.continues({0}, last));
}

BOOST_FIXTURE_TEST_CASE(a_file_is_shipped_only_with_the_first_write_of_its_row, counting_node) {
  for (uint64_t names : {0, 1}) {
    effect change;
    change.put(keys::kept_file({}, {}), record::encode(record::kept_file{{}, names}));
    commit(change);
    BOOST_TEST(backlog.next({0}, backlog.last({0}) - 1).value().files.size() == 1 - names);
  }
}

BOOST_AUTO_TEST_SUITE_END()
