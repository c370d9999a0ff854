#include "actors/actor_timer.hpp"

#include <boost/test/unit_test.hpp>

#include <chrono>

BOOST_AUTO_TEST_SUITE(actor_timer_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

actor_timer::time steady_time() {
  return std::chrono::steady_clock::now().time_since_epoch();
}

void spend(actor_timer::time duration) {
  for (auto until = steady_time() + duration; steady_time() < until;)
    continue;
}

struct timed_actor {
  actor_timer timer;
  int first = 0; ///< The addresses of these two stand for messages.
  int second = 0;

  timed_actor() {
    actor_timer::run_for(1h);
  }

  ~timed_actor() {
    stop_timers();
  }

  void handle(const int& message, actor_timer::time takes = {}) {
    timer.begin_work(&message, steady_time());
    spend(takes);
    timer.end_work();
  }

  void stop_timers() {
    actor_timer::run_for(-1s);
    handle(second); // The first message after their time stops them.
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(work_and_waiting_are_counted_apart, timed_actor) {
  auto began = steady_time();
  timer.enqueue(&first);
  spend(2ms);
  handle(first, 1ms);
  auto totals = timer.totals();
  BOOST_TEST((totals.waited >= 2ms));
  BOOST_TEST((totals.worked >= 1ms));
  BOOST_TEST((totals.waited + totals.worked <= steady_time() - began));
}

BOOST_FIXTURE_TEST_CASE(one_message_of_a_mailbox_is_sampled_at_a_time, timed_actor) {
  timer.enqueue(&first);
  timer.enqueue(&second);
  handle(first);
  handle(second);
  BOOST_TEST(timer.totals().samples == 1u);
  timer.enqueue(&second);
  handle(second);
  BOOST_TEST(timer.totals().samples == 2u);
}

BOOST_FIXTURE_TEST_CASE(an_actor_that_hung_before_anybody_looked_shows_both_times, timed_actor) {
  stop_timers();
  timer.begin_work(&first, steady_time());
  actor_timer::run_for(1h);
  auto before = timer.totals();
  timer.enqueue(&second);
  spend(1ms);
  BOOST_TEST((timer.totals().worked - before.worked >= 1ms));
  BOOST_TEST((timer.pending_wait() >= 1ms));
}

BOOST_FIXTURE_TEST_CASE(nothing_is_timed_while_nobody_looks, timed_actor) {
  stop_timers();
  timer.enqueue(&first);
  handle(first, 1ms);
  BOOST_TEST(timer.totals().worked.count() == 0);
  BOOST_TEST(timer.totals().samples == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_sample_ends_also_after_the_timers_have_stopped, timed_actor) {
  timer.enqueue(&first);
  stop_timers();
  handle(first);
  BOOST_TEST(timer.pending_wait().count() == 0);
}

BOOST_AUTO_TEST_SUITE_END()
