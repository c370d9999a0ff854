#include "actors/threads/scheduled.hpp"
#include "tests/actors/threads/job.hpp"
#include "tests/actors/threads/system.hpp"
#include "tests/support/spawn_lambda.hpp"

#include <caf/all.hpp>

#include <boost/test/unit_test.hpp>

#include <latch>
#include <thread>
#include <vector>

// A lost wake-up shows as a case that never ends.

BOOST_AUTO_TEST_SUITE(scheduler_suite)

using namespace std::chrono_literals;
using namespace parley;
using namespace parley::testing;

int next_number(caf::scoped_actor& self) {
  int result = 0;
  self->receive([&result](int x) { result = x; });
  return result;
}

caf::behavior relay(scheduled<caf::event_based_actor>* self, const caf::actor& to) {
  return {[self, to](int x) { self->send(to, x); }};
}

BOOST_AUTO_TEST_CASE(loses_no_message_and_no_wakeup_between_workers_and_detached_actors) {
  scheduled_system x{4, 4};
  caf::scoped_actor self{x.system};
  std::vector<caf::actor> chain{caf::actor{self}};
  for (int i = 0; i < 20; ++i)
    chain.push_back(i % 3 == 0 ? x.system.spawn<caf::detached>(relay, chain.back())
                               : x.system.spawn(relay, chain.back()));
  int out_of_order = 0;
  for (int burst = 1; burst <= 200; ++burst) {
    for (int i = 0; i < burst; ++i)
      self->send(chain.back(), i);
    for (int i = 0; i < burst; ++i)
      out_of_order += next_number(self) != i;
  }
  BOOST_TEST(out_of_order == 0);
  for (size_t i = 1; i < chain.size(); ++i)
    self->send_exit(chain[i], caf::exit_reason::user_shutdown);
}

BOOST_AUTO_TEST_CASE(a_detached_actor_sleeps_while_the_sender_holds_its_wakeups) {
  scheduled_system x{1, 1};
  caf::scoped_actor self{x.system};
  auto detached = x.system.spawn<caf::detached>(relay, caf::actor{self});
  auto& mailbox = caf::actor_cast<caf::scheduled_actor*>(detached)->mailbox();
  while (!mailbox.blocked())
    std::this_thread::yield();
  {
    held_wakeups held;
    self->send(detached, 1);
    for (int i = 0; i < 20; ++i) // A thread that is awake has a chance to answer.
      use_up_the_turn();
    BOOST_TEST(self->mailbox().empty());
  }
  BOOST_TEST(next_number(self) == 1);
  self->send_exit(detached, caf::exit_reason::user_shutdown);
}

BOOST_AUTO_TEST_CASE(a_worker_that_wakes_at_once_may_block_without_holding_up_others) {
  std::latch both_ran{3};
  job second{[&both_ran] { both_ran.count_down(); }};
  job first;
  {
    scheduled_system x{2, 2, scheduler::wakes::at_once};
    first.body = [&x, &second, &both_ran] {
      x.actors().enqueue(&second);
      both_ran.arrive_and_wait();
    };
    x.actors().enqueue(&first);
    both_ran.arrive_and_wait();
  }
  BOOST_TEST(first.runs + second.runs == 2);
}

BOOST_AUTO_TEST_CASE(the_clock_wakes_for_a_deadline_before_the_one_that_it_sleeps_for) {
  scheduled_system x{1, 1};
  caf::scoped_actor self{x.system};
  self->delayed_send(self, 1h, -1);
  for (int i = 1; i <= 20; ++i) {
    auto begun = std::chrono::steady_clock::now();
    self->delayed_send(self, 1ms, i);
    BOOST_TEST(next_number(self) == i);
    BOOST_TEST((std::chrono::steady_clock::now() - begun >= 1ms));
  }
}

BOOST_AUTO_TEST_CASE(the_clock_ends_a_request_that_nobody_answers) {
  scheduled_system x{1, 1};
  caf::scoped_actor self{x.system};
  caf::scoped_actor silent{x.system};
  caf::error outcome;
  self->request(caf::actor{silent}, 1ms, 1)
    .receive([](int) {}, [&outcome](const caf::error& why) { outcome = why; });
  BOOST_TEST((outcome == caf::sec::request_timeout));
}

BOOST_AUTO_TEST_CASE(an_actor_may_end_when_the_clock_drops_the_last_reference_to_it) {
  scheduled_system x{1, 1};
  caf::scoped_actor self{x.system};
  {
    auto ended = parley::testing::spawn_lambda<caf::event_based_actor*>(x.system, [](auto own) {
      own->delayed_send(own, 1ms, 1);
      return caf::behavior{[](int) {}};
    });
    self->monitor(ended);
  }
  caf::error reason;
  self->receive([&reason](const caf::down_msg& down) { reason = down.reason; });
  BOOST_TEST((reason == caf::exit_reason::unreachable));
}

BOOST_AUTO_TEST_SUITE_END()
