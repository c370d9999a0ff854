#include "actors/core/shard/timer_watch.hpp"

#include "actors/core/timeline/timer_rows.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/rich.hpp"

#include <boost/test/unit_test.hpp>

#include <map>

BOOST_AUTO_TEST_SUITE(timer_watch_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

using owners = std::vector<keys::timer_owner>;

constexpr time_us second = 1'000'000;

/// The watch of shard 0 over a store. Owners that it wakes do their due tasks at once.
struct fixture {
  void add(const keys::timer_owner& owner, std::chrono::microseconds in) {
    effect change;
    std::ignore =
      core::timer_rows{owner, firsts[owner]}.add({now.trusted() + in.count(), ++numbers}, change);
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
  }

  void do_tasks(const keys::timer_owner& owner) {
    core::timer_rows timers{owner, firsts[owner]};
    auto found = read(timers.next_tasks());
    auto due = core::timer_rows::due_among(found, now.trusted());
    effect change;
    for (auto& x : due)
      timers.erase(x, change);
    std::ignore = timers.advance(found, due.size(), change);
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
    if (firsts[owner] != 0)
      watch.expect(firsts[owner], now);
  }

  std::vector<row> read(const query& x) {
    std::vector<row> found;
    BOOST_REQUIRE(run_query(disk, x, found).ok());
    return found;
  }

  /// Returns the owners that are woken in this time.
  owners wait(std::chrono::microseconds time) {
    owners result;
    for (auto end = now.steady + time; now.steady < end || watch.next_deadline() <= end;) {
      auto passed = std::clamp(watch.next_deadline(), now.steady, end) - now.steady;
      now.steady += passed;
      now.wall += passed.count();
      actions out;
      watch.tick(now, out);
      for (auto& load : out.loads) {
        ++reads;
        rows found{load.token, ec::none, {}};
        for (auto& x : load.queries)
          found.results.push_back(read(x));
        for (auto& owner : loses_reads ? owners{} : watch.answered(found, now)) {
          do_tasks(owner);
          result.push_back(owner);
        }
      }
    }
    return result;
  }

  const keys::timer_owner room = conversation_id{1, 2};
  const keys::timer_owner user = user_id{1, 3};
  memory_store disk;
  moment now{1'700'000'000 * second, 1h};
  core::timer_watch watch{shard_id{0}};
  std::map<keys::timer_owner, time_us> firsts;
  uint64_t numbers = 0;
  size_t reads = 0;
  bool loses_reads = false;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_new_leader_wakes_rooms_and_inboxes_at_their_times) {
  add(user, 20s);
  add(room, 30s);
  add(room, 10s);
  watch.lead(now);
  for (auto& owner : {room, user, room}) {
    BOOST_TEST(wait(10s - 1us).empty());
    BOOST_TEST((wait(1us) == owners{owner}));
  }
  BOOST_TEST(read({keys::with_prefix(key{}.byte(0))}).empty());
  BOOST_TEST((watch.next_deadline() == never));
}

BOOST_AUTO_TEST_CASE(nothing_is_read_before_the_next_time) {
  add(room, 24h);
  watch.lead(now);
  BOOST_TEST(wait(24h - 1s).empty());
  BOOST_TEST(reads == 1u);
}

BOOST_AUTO_TEST_CASE(an_owner_that_ends_hands_an_earlier_timer_over) {
  add(room, 1h);
  watch.lead(now);
  wait(1s);
  add(user, 5s);
  watch.expect(firsts[user], now);
  BOOST_TEST((wait(5s) == owners{user}));
  BOOST_TEST((wait(1h) == owners{room}));
}

BOOST_AUTO_TEST_CASE(many_owners_are_woken_at_a_pace) {
  for (uint64_t i = 0; i < 3 * limits::timer_wakes_per_second; ++i)
    add(conversation_id{1, i}, 0s);
  watch.lead(now);
  BOOST_TEST(wait(999ms).size() == limits::timer_wakes_per_second);
  BOOST_TEST(wait(2s).size() == 2 * limits::timer_wakes_per_second);
}

BOOST_AUTO_TEST_CASE(a_read_that_is_lost_is_repeated) {
  add(room, 1s);
  watch.lead(now);
  loses_reads = true;
  BOOST_TEST(wait(2s).empty());
  loses_reads = false;
  BOOST_TEST((wait(limits::ask_again_after) == owners{room}));
}

BOOST_AUTO_TEST_CASE(a_leap_of_the_clock_counts_only_once_it_is_trusted) {
  add(room, 10h);
  watch.lead(now);
  now.wall += now.leap = 86'400 * second;
  BOOST_TEST(wait(1h).empty());
  now.leap = 0;
  BOOST_TEST((wait(limits::timer_looked_at_every) == owners{room}));
}

BOOST_AUTO_TEST_CASE(a_node_that_does_not_lead_wakes_nobody) {
  add(room, 1s);
  watch.lead(now);
  watch.rest();
  BOOST_TEST((wait(1min).empty() && reads == 0u));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
