#include "node/backup/backup_rounds.hpp"
#include "node/backup/backup_schedule.hpp"
#include "schema/limits/backups.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(backup_jobs_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

using step = admin::backup_step::verb;

/// Two nodes that lead half of the shards each. `fault` changes the answers of the second.
struct two_leaders {
  std::vector<step> steps;
  std::function<void(step, admin::reply_body&)> fault = [](step, admin::reply_body&) {};
  taken_backup taken;

  admin::node_answer answer(node_id node, step what) const {
    admin::backup_part part{shard_set{UINT32_MAX} << (node.value == 1 ? 0 : 32), true};
    part.results.assign(shard_count, {std::to_string(node.value)});
    admin::reply reply{1, part};
    if (node.value == 2)
      fault(what, reply.body);
    return {node, admin::encode(reply)};
  }

  status run() {
    auto ask = [this](const std::vector<node_id>&, const admin::backup_step& x) {
      steps.push_back(x.what);
      return admin::node_answers{{answer({1}, x.what), answer({2}, x.what)}};
    };
    return take_backup({ask, [](uint64_t, uint64_t) {}, {}}, {}, taken);
  }
};

constexpr time_us at(std::chrono::microseconds x) {
  return 1'000'000'000'000'000 + x.count();
}

struct hourly {
  operations known{.schedule = {"/backups", 3600}, .backups = {{"/backups", at(0s)}}};

  std::string due(std::chrono::microseconds time) const {
    auto job = due_backup_job(known, at(time));
    return !job                                               ? "nothing"
           : job->what == admin::cluster_backup::verb::create ? "create"
                                                              : "verify";
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(each_shard_comes_from_the_node_that_held_it, two_leaders) {
  BOOST_TEST(run().ok());
  BOOST_TEST(
    (steps == std::vector{step::prepare, step::hold, step::release, step::copy, step::drop}));
  BOOST_TEST(taken.manifest.shards.at(31).index == "1");
  BOOST_TEST(taken.manifest.shards.at(32).index == "2");
}

BOOST_FIXTURE_TEST_CASE(an_attempt_fails_if_any_step_lacks_a_shard, two_leaders) {
  for (auto broken : {step::prepare, step::hold, step::release, step::copy}) {
    fault = [broken](step what, admin::reply_body& x) {
      std::get<admin::backup_part>(x).shards[40] = what != broken;
    };
    BOOST_TEST((run().code == ec::retry));
  }
}

BOOST_FIXTURE_TEST_CASE(leaders_are_released_although_a_node_is_silent, two_leaders) {
  fault = [](step what, admin::reply_body& x) {
    if (what == step::hold)
      x = admin::error{ec::unresponsive, "silent"};
  };
  BOOST_TEST((run().code == ec::retry));
  BOOST_TEST((steps == std::vector{step::prepare, step::hold, step::release, step::drop}));
}

BOOST_FIXTURE_TEST_CASE(a_backup_is_due_after_its_interval_and_verified_in_between, hourly) {
  BOOST_TEST(due(59min) == "verify");
  known.verified = at(1min);
  BOOST_TEST(due(59min) == "nothing");
  BOOST_TEST(due(60min) == "create");
  known.backups.front().time = at(limits::verify_every);
  BOOST_TEST(due(limits::verify_every + 1min) == "verify");
}

BOOST_FIXTURE_TEST_CASE(a_backup_that_failed_is_repeated_after_a_pause, hourly) {
  known.verified = at(1min);
  known.backup_failure.time = at(60min);
  BOOST_TEST(due(61min) == "nothing");
  BOOST_TEST(due(60min + limits::backup_again_after) == "create");
}

BOOST_FIXTURE_TEST_CASE(neither_another_target_nor_a_wrong_clock_holds_a_backup_up, hourly) {
  BOOST_TEST(due(-24h) == "create");
  known.schedule.target = "/other";
  BOOST_TEST(due(1min) == "create");
}

BOOST_FIXTURE_TEST_CASE(an_extra_backup_waits_only_for_its_own_failure_and_puts_off_no_other,
                        hourly) {
  known.backup_failure.time = at(10min);
  BOOST_TEST(is_extra_backup_due(known, at(11min), at(11min)));
  BOOST_TEST(!is_extra_backup_due(known, at(9min), at(11min)));
  known.backups.push_back({.target = "/backups", .time = at(50min), .extra = true});
  BOOST_TEST(due(60min) == "create");
}

BOOST_AUTO_TEST_CASE(the_middle_clock_counts_even_if_the_own_one_is_ahead_and_a_node_is_silent) {
  median_clock clock;
  clock.adjust({at(3min), at(0s), at(-2min)}, 3, at(3min), at(3min + 1s));
  clock.adjust({at(3min), at(-2min)}, 3, at(3min), at(3min + 1s));
  auto before = wall_clock();
  auto own = clock.now() + std::chrono::microseconds{3min + 1s}.count();
  BOOST_TEST(before <= own);
  BOOST_TEST(own <= wall_clock());
}

BOOST_AUTO_TEST_SUITE_END()
