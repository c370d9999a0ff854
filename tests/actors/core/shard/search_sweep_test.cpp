#include "actors/core/shard/search_sweep.hpp"

#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/limits/rooms.hpp"

#include <boost/test/unit_test.hpp>

#include <set>

BOOST_AUTO_TEST_SUITE(search_sweep_test)

using namespace parley;
using record::search_level;

namespace {

struct fixture {
  static constexpr shard_id shard{3};
  static constexpr uint64_t rooms = 3 * limits::search_sweep_page + 5;

  memory_store disk;
  moment now{1, std::chrono::hours{5}};
  core::search_sweep sweep{shard};

  fixture() {
    for (uint64_t i = 1; i <= rooms; ++i)
      put(i, i % 3 == 0 ? search_level::words : search_level::none);
  }

  void put(uint64_t i, search_level indexed) {
    record::conversation row{wire::conversation_kind::room, "a room", false, 1};
    row.indexed = indexed;
    effect change;
    change.put(keys::conversation({uint64_t{shard.value} << 58 | 7, i}), record::encode(row));
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
  }

  /// Runs a pass, in which each woken room but `broken` indexes itself. Returns the woken ones.
  std::set<uint64_t> pass(search_level level, uint64_t broken = 0) {
    std::set<uint64_t> result;
    sweep.follow(level, now);
    for (size_t reads = 0; sweep.next_deadline() != never; ++reads) {
      BOOST_REQUIRE(reads < 1000);
      now.steady = sweep.next_deadline();
      actions out;
      sweep.tick(now, out);
      rows found{core::search_sweep::token, ec::none, {{}}};
      BOOST_REQUIRE(run_query(disk, out.loads.at(0).queries.at(0), found.results[0]).ok());
      auto woken = sweep.answered(found, now);
      BOOST_TEST(woken.size() <= limits::search_sweep_rooms);
      for (auto id : woken) {
        result.insert(id.low);
        if (id.low != broken)
          put(id.low, level);
      }
    }
    return result;
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(nothing_is_read_while_search_is_off, fixture) {
  sweep.follow(search_level::none, now);
  BOOST_TEST((sweep.next_deadline() == never));
}

BOOST_FIXTURE_TEST_CASE(each_level_wakes_those_below_it_once, fixture) {
  BOOST_TEST(pass(search_level::words).size() == rooms - rooms / 3);
  BOOST_TEST(pass(search_level::words).empty());
  BOOST_TEST(pass(search_level::prefixes).size() == rooms);
}

BOOST_FIXTURE_TEST_CASE(a_room_that_never_finishes_keeps_no_other_waiting, fixture) {
  BOOST_TEST(pass(search_level::words, 2).size() == rooms - rooms / 3);
}

BOOST_AUTO_TEST_SUITE_END()
