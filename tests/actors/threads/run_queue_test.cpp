#include "actors/threads/held_wakeups.hpp"
#include "actors/threads/run_queue.hpp"
#include "tests/actors/threads/job.hpp"

#include <caf/scoped_execution_unit.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

BOOST_AUTO_TEST_SUITE(run_queue_suite)

using namespace parley;
using namespace parley::testing;

/// A loop and two workers, all asleep, on two cores.
struct sleepers {
  sleepers() {
    for (auto x : {&loop, &worker, &other_worker})
      BOOST_REQUIRE(queue.fall_asleep(*x));
  }

  int workers_woken() const {
    return int{has_rung(worker)} + int{has_rung(other_worker)};
  }

  void run_all() {
    while (queue.run_some(unit)) {
      // The next turn.
    }
  }

  run_queue queue{2};
  run_queue::runner& loop = queue.join(run_queue::kind::loop);
  run_queue::runner& worker = queue.join(run_queue::kind::worker);
  run_queue::runner& other_worker = queue.join(run_queue::kind::worker);
  caf::scoped_execution_unit unit;
};

BOOST_FIXTURE_TEST_CASE(runs_actors_in_order_and_one_with_more_to_do_again_behind_them, sleepers) {
  std::string order;
  job busy{[&order] { order += 'a'; }};
  job brief{[&order] { order += 'b'; }};
  busy.runs_wanted = 2;
  queue.push(&busy);
  queue.push(&brief);
  run_all();
  BOOST_TEST(order == "aba");
  BOOST_TEST(busy.releases == 1);
  BOOST_TEST(brief.releases == 1);
}

BOOST_FIXTURE_TEST_CASE(wakes_the_loop_first_and_no_more_threads_than_cores, sleepers) {
  job some;
  queue.push(&some);
  BOOST_TEST(has_rung(loop));
  BOOST_TEST(workers_woken() == 0);
  queue.push(&some);
  queue.push(&some);
  BOOST_TEST(workers_woken() == 1);
}

BOOST_FIXTURE_TEST_CASE(wakes_nobody_for_what_the_sender_has_run_itself, sleepers) {
  job next;
  job first{[this, &next] { queue.push(&next); }};
  queue.rise(loop);
  {
    held_wakeups held;
    queue.push(&first);
    run_all();
  }
  BOOST_TEST(next.runs == 1);
  BOOST_TEST(workers_woken() == 0);
}

BOOST_FIXTURE_TEST_CASE(wakes_a_worker_for_what_a_turn_leaves, sleepers) {
  job slow{use_up_the_turn};
  job left;
  {
    held_wakeups held;
    queue.push(&slow);
    queue.push(&left);
  }
  BOOST_REQUIRE(workers_woken() == 0);
  BOOST_TEST(queue.run_some(unit));
  BOOST_TEST(left.runs == 0);
  BOOST_TEST(workers_woken() == 1);
}

BOOST_FIXTURE_TEST_CASE(lets_only_a_surplus_worker_sleep_while_actors_wait, sleepers) {
  for (auto x : {&loop, &worker, &other_worker})
    queue.rise(*x);
  job some;
  queue.push(&some);
  BOOST_TEST(!queue.fall_asleep(loop));
  BOOST_TEST(queue.fall_asleep(worker));
  BOOST_TEST(!queue.fall_asleep(other_worker));
}

BOOST_FIXTURE_TEST_CASE(hands_the_work_of_a_loop_that_ends_to_a_worker, sleepers) {
  job some;
  queue.push(&some);
  queue.leave(loop);
  BOOST_TEST(workers_woken() == 1);
}

BOOST_FIXTURE_TEST_CASE(wakes_all_for_good_when_it_closes, sleepers) {
  queue.close();
  BOOST_TEST(workers_woken() == 2);
  queue.rise(worker);
  BOOST_TEST(!queue.fall_asleep(worker));
}

BOOST_AUTO_TEST_SUITE_END()
