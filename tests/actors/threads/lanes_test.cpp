#include "actors/threads/run_queue.hpp"
#include "schema/limits/connections.hpp"
#include "tests/actors/threads/job.hpp"

#include <caf/scoped_execution_unit.hpp>

#include <boost/test/unit_test.hpp>

#include <deque>

BOOST_AUTO_TEST_SUITE(lanes_suite)

using namespace parley;
using namespace parley::testing;

struct slow_job {
  job work;
  run_queue::slow_place place;
};

/// 10,000 jobs in the slow lane, each of which takes a tenth of that lane's share of a turn.
struct crowded_queue {
  static constexpr int in_a_share = 10;

  crowded_queue() {
    for (auto& x : crowd) {
      x.work.body = [this] {
        ++slow_runs;
        auto until = std::chrono::steady_clock::now() + limits::slow_lane_share / in_a_share;
        while (std::chrono::steady_clock::now() < until) {
          // Busy.
        }
      };
      queue.push_slow(&x.work, x.place);
    }
  }

  run_queue queue{1};
  caf::scoped_execution_unit unit;
  std::deque<slow_job> crowd{10'000};
  int slow_runs = 0;
};

BOOST_FIXTURE_TEST_CASE(a_fast_job_waits_for_one_share_of_the_slow_lane_at_most, crowded_queue) {
  auto ran_behind = -1;
  job fast{[&] { ran_behind = slow_runs; }};
  auto first = crowd.front().work.body;
  crowd.front().work.body = [&] {
    queue.push(&fast);
    first();
  };
  queue.run_some(unit);
  queue.run_some(unit);
  BOOST_TEST(ran_behind >= 1);
  BOOST_TEST(ran_behind <= in_a_share);
}

BOOST_FIXTURE_TEST_CASE(the_slow_lane_advances_while_the_fast_one_never_ends, crowded_queue) {
  job flood{use_up_the_turn};
  flood.runs_wanted = 1000;
  queue.push(&flood);
  for (int turn = 1; turn <= 20; ++turn) {
    BOOST_TEST(queue.run_some(unit));
    BOOST_TEST(slow_runs >= turn);
  }
}

BOOST_FIXTURE_TEST_CASE(a_job_that_hurries_runs_first_and_only_once, crowded_queue) {
  auto& last = crowd.back();
  queue.hurry(&last.work, last.place);
  queue.hurry(&last.work, last.place);
  queue.run_some(unit);
  BOOST_TEST(last.work.runs == 1);
  while (queue.has_slow_actors())
    queue.run_some(unit);
  BOOST_TEST(slow_runs == 10'000);
  BOOST_TEST(last.work.releases == 2); // One for each lane.
}

BOOST_FIXTURE_TEST_CASE(no_thread_falls_asleep_before_the_slow_lane_is_empty, crowded_queue) {
  BOOST_TEST(!queue.fall_asleep(queue.join(run_queue::kind::loop)));
}

BOOST_AUTO_TEST_SUITE_END()
