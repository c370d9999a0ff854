#include "actors/threads/loop_runner.hpp"
#include "schema/limits/connections.hpp"
#include "tests/actors/threads/job.hpp"
#include "tests/actors/threads/system.hpp"

#include <caf/io/network/default_multiplexer.hpp>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(loop_runner_suite)

using namespace parley;
using namespace parley::testing;

/// A loop that never runs, and an actor that has work for many turns.
template <size_t Cores>
struct loop_on : scheduled_system, caf::io::network::default_multiplexer {
  loop_on() : scheduled_system(0, Cores), default_multiplexer(&this->scheduled_system::system) {
    while (!runner.fall_asleep())
      runner.take_turn(0);
    long_job.runs_wanted = limits::turns_between_reads + 2;
    actors().enqueue(&long_job);
  }

  ~loop_on() override {
    while (!runner.fall_asleep())
      runner.take_turn(0);
  }

  job long_job{use_up_the_turn};
  loop_runner runner{*this, actors()};
};

constexpr size_t busy = limits::busy_round_reads;

BOOST_FIXTURE_TEST_CASE(alone_it_works_for_some_turns_before_it_reads_again, loop_on<1>) {
  runner.take_turn(busy);
  BOOST_TEST(long_job.runs == static_cast<int>(limits::turns_between_reads));
  BOOST_TEST(!runner.fall_asleep());
}

BOOST_FIXTURE_TEST_CASE(with_a_core_to_spare_it_runs_actors_only_between_quiet_rounds, loop_on<2>) {
  runner.take_turn(busy);
  BOOST_TEST(long_job.runs == 0);
  runner.take_turn(busy - 1);
  BOOST_TEST(long_job.runs == 1);
}

BOOST_AUTO_TEST_SUITE_END()
