// Interrupts each step of each job in job_scenario.hpp.

#include "schema/identity.hpp"
#include "tests/simulation/job_scenario.hpp"
#include "tests/support/from_environment.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <set>

BOOST_AUTO_TEST_SUITE(jobs_test)

using namespace parley;
using namespace parley::simulation;

namespace {

using job_and_step = std::pair<std::string, std::string>;
using interruption = void (*)(simulated_node&);

const uint64_t seed = testing::from_environment("PARLEY_SEED", 1);

std::set<job_and_step> running_steps(const simulated_node& node) {
  std::set<job_and_step> result;
  auto listed = node.jobs().describe(node.now_of_wall());
  for (auto& job : listed.at(0).facts) {
    auto step = std::ranges::find(job.facts, "step", &fact::name);
    result.emplace(std::get<std::string>(job.value), std::get<std::string>(step->value));
  }
  return result;
}

std::set<job_and_step> steps_of_a_quiet_run() {
  std::set<job_and_step> seen;
  job_scenario quiet{seed, [&seen](simulated_node& node) { seen.merge(running_steps(node)); }};
  BOOST_REQUIRE_EQUAL(quiet.run(), "");
  return seen;
}

/// A run is the same as the quiet one until it is interrupted, so it reaches the step. The cursor
/// of a step that has just begun is not durable before the next write.
void interrupt_each_step(interruption interrupt, size_t writes_later) {
  for (auto& step : steps_of_a_quiet_run()) {
    BOOST_TEST_INFO_SCOPE(step.first << ": " << step.second);
    std::optional<size_t> due_at_write;
    auto is_interrupted = false;
    auto interrupt_once = [&](simulated_node& node) {
      if (!due_at_write && running_steps(node).contains(step))
        due_at_write = node.disk().writes() + writes_later;
      if (due_at_write && node.disk().writes() >= *due_at_write
          && !std::exchange(is_interrupted, true))
        interrupt(node);
    };
    BOOST_CHECK_EQUAL(job_scenario(seed, interrupt_once).run(), "");
    BOOST_TEST(due_at_write.has_value());
  }
}

size_t bytes_read_to_delete_a_reader(size_t messages) {
  const std::string text(200, 'x');
  simulated_node node{seed, {}};
  for (auto name : {"writer", "reader"})
    node.add_account({name, record::role::person, {}, {}, 1}, {1}, name);
  patient_client writer{node, wire::login{"writer", {}, "writer"}};
  auto ask = [&](const wire::client_body& what, const patient_client::heard& then) {
    auto is_answered = false;
    writer.ask(what, [&](const wire::server_body& said) {
      then(said);
      is_answered = true;
    });
    while (!is_answered) {
      writer.look_after();
      node.step(never);
    }
  };
  conversation_id room{};
  ask(wire::create_room{.nonce = 1, .title = "busy", .members{"reader"}},
      [&room](auto& said) { room = std::get<wire::change>(said).room; });
  for (uint64_t i = 1; i <= messages; ++i)
    ask(wire::send{room, {}, i, 0, {{}, text}},
        [](auto& said) { BOOST_REQUIRE(std::holds_alternative<wire::sent>(said)); });

  auto before = node.bytes_read;
  node.order(user_of("reader"), close_for_good{}, [](const outcome&) {});
  for (auto until = node.now() + std::chrono::minutes{1}; node.step(until);) {}
  (void)node.disk().scan({key{}.byte(0), key{}.byte(shard_count)}, [](auto at, auto value) {
    BOOST_TEST(!has_text(value, "reader"), "the name is left in a row " << at[1]);
    return true;
  });
  return node.bytes_read - before;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_scenario_runs_every_kind_of_job) {
  std::set<std::string> kinds{"purge"}; // The node's own part of an erasure has no steps.
  auto steps = steps_of_a_quiet_run();
  for (auto& [job, step] : steps) {
    BOOST_TEST_MESSAGE(job << ": " << step);
    kinds.insert(job);
  }
  for (auto name : core::job_names)
    BOOST_TEST(kinds.contains(std::string{name}), name << " never runs");
}

BOOST_AUTO_TEST_CASE(a_restart_before_a_step_is_durable_loses_nothing) {
  interrupt_each_step([](simulated_node& node) { node.crash_node(); }, 0);
}

BOOST_AUTO_TEST_CASE(a_restart_in_the_middle_of_a_step_loses_nothing) {
  interrupt_each_step([](simulated_node& node) { node.crash_node(); }, 1);
}

BOOST_AUTO_TEST_CASE(a_new_leader_finishes_the_job) {
  interrupt_each_step([](simulated_node& node) { node.change_leaders(); }, 0);
}

BOOST_AUTO_TEST_CASE(deleting_a_member_who_never_wrote_does_not_read_the_history) {
  constexpr size_t few = 1000;
  constexpr size_t many = 3000;
  BOOST_TEST(bytes_read_to_delete_a_reader(many) < bytes_read_to_delete_a_reader(few) + many - few);
}

BOOST_AUTO_TEST_SUITE_END()
