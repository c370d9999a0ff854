#include "actors/threads/loop_runner.hpp"
#include "tests/actors/threads/job.hpp"
#include "tests/actors/threads/system.hpp"

#include <caf/io/network/default_multiplexer.hpp>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(loop_runner_suite)

using namespace parley;
using namespace parley::testing;

/// A loop that never runs. It counts the brokers that it is to run.
template <size_t Cores>
struct loop_on : scheduled_system, caf::io::network::default_multiplexer {
  loop_on() : scheduled_system(0, Cores), default_multiplexer(&this->scheduled_system::system) {
    // nop
  }

  void exec_later(caf::resumable* broker) override {
    brokers_run += runner.gathers(broker) ? 0 : 1;
  }

  /// An actor becomes ready that has so many parcels for the router.
  void make_output(size_t parcels) {
    output.put(std::vector<parcel>(parcels));
    actors().enqueue(&sender);
  }

  job router;
  job sender{[this] { exec_later(&router); }};
  int brokers_run = 0;
  outgoing_queue output;
  loop_runner runner{*this, actors(), output};
  std::chrono::steady_clock::time_point now;
};

constexpr size_t busy = limits::busy_round_reads;

BOOST_FIXTURE_TEST_CASE(alone_it_gathers_output_until_the_sockets_are_quiet, loop_on<1>) {
  make_output(100);
  runner.take_turn(busy, now);
  BOOST_TEST(sender.runs == 1);
  BOOST_TEST(brokers_run == 0);
  BOOST_TEST(!runner.fall_asleep());
  runner.take_turn(busy - 1, now);
  BOOST_TEST(brokers_run == 1);
  BOOST_TEST(runner.fall_asleep());
}

BOOST_FIXTURE_TEST_CASE(alone_it_gathers_output_until_no_actor_waits, loop_on<1>) {
  job slow{use_up_the_turn};
  make_output(100);
  actors().enqueue(&slow);
  runner.take_turn(0, now);
  BOOST_TEST(brokers_run == 0);
  while (!runner.fall_asleep())
    runner.take_turn(0, now);
  BOOST_TEST(brokers_run == 1);
}

BOOST_FIXTURE_TEST_CASE(a_flood_delays_output_only_as_long_as_writing_it_takes, loop_on<1>) {
  for (auto parcels : {size_t{1}, 2 * limits::parcels_gathered}) {
    make_output(parcels);
    auto most = static_cast<int>(std::min(parcels, limits::parcels_gathered));
    auto until = now + most * limits::gather_per_parcel;
    runner.take_turn(busy, now);
    runner.take_turn(busy, until - std::chrono::nanoseconds{1});
    BOOST_TEST(brokers_run == 0);
    runner.take_turn(busy, until);
    BOOST_TEST(std::exchange(brokers_run, 0) == 1);
    now = until;
  }
}

BOOST_FIXTURE_TEST_CASE(with_a_core_to_spare_it_runs_actors_only_between_quiet_rounds, loop_on<2>) {
  job slow{use_up_the_turn};
  make_output(100);
  actors().enqueue(&slow);
  runner.take_turn(busy, now);
  BOOST_TEST(sender.runs == 0);
  runner.take_turn(0, now);
  BOOST_TEST(brokers_run == 1);
  while (!runner.fall_asleep())
    runner.take_turn(0, now);
}

BOOST_AUTO_TEST_SUITE_END()
