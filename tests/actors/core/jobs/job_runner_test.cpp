#include "actors/core/jobs/job_runner.hpp"

#include "actors/core/jobs/steps.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/identity.hpp"
#include "schema/limits/jobs.hpp"
#include "schema/limits/requests.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(job_runner_test)

using namespace parley;
using namespace parley::core;

namespace {

/// The owner of some jobs, whose reads and writes finish at once.
struct owner_on_disk : job_host {
  user_id owner() const override {
    return user_of("ada");
  }

  const moment& now() const override {
    return time;
  }

  uint16_t format() const override {
    return record::format_version;
  }

  bool is_disk_full() const override {
    return is_full;
  }

  actions& out() override {
    mail.meters = &figures;
    return mail;
  }

  effect& changes() override {
    return pending;
  }

  void order(record::outbox) override {}

  bool is_ready() override {
    return true;
  }

  void read(std::vector<query> queries, bool, continuation then) override {
    rows found;
    for (auto& query : queries)
      BOOST_REQUIRE(run_query(disk, query, found.results.emplace_back()).ok());
    then(found);
  }

  void begin_step(bool) override {}

  bool has_changes() const override {
    return !pending.empty();
  }

  void end_step(std::vector<outbox_confirmed> confirms) override {
    write();
    confirmed += confirms.size();
  }

  void write() {
    auto change = std::exchange(pending, {});
    BOOST_REQUIRE(change.empty() || disk.write({&change, 1}).ok());
  }

  void run() {
    while (runner->is_due())
      runner->step();
  }

  void pass(std::chrono::microseconds passed) {
    time.steady += passed;
    time.wall += passed.count();
    run();
  }

  void restart() {
    runner.emplace(*this);
  }

  job job_of(job_step step) {
    return {.kind = record::job_kind::wipe, .steps = {std::move(step)}};
  }

  time_us stalled_for() const {
    return figures.jobs.sum(time.wall)[static_cast<size_t>(record::job_kind::wipe)].stalled_for;
  }

  memory_store disk;
  moment time{1'700'000'000'000'000, std::chrono::hours{1}};
  meters figures;
  actions mail;
  effect pending;
  bool is_full = false;
  size_t confirmed = 0;
  std::optional<job_runner> runner{std::in_place, *this};
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_restarted_job_handles_each_row_once, owner_on_disk) {
  constexpr size_t count = 3 * limits::page_rows;
  for (uint64_t i = 1; i <= count; ++i)
    pending.put(keys::unlisted(owner(), {1, i}), record::encode(record::counter{1}));
  write();
  size_t handled = 0;
  auto rewrite = [&handled](job_host& host, const std::vector<row>& page) {
    handled += page.size();
    host.changes().put(page.front().key, record::encode(record::counter{2}));
  };
  auto walk = job_of(for_each_page("walk", keys::unlisted(owner()), rewrite));
  runner->start(walk);
  while (handled == 0)
    runner->step();
  BOOST_TEST(handled < count);
  restart();
  runner->start(walk);
  run();
  BOOST_TEST(handled == count);
  BOOST_TEST(disk.rows() == count); // The cursor is gone.
}

BOOST_FIXTURE_TEST_CASE(a_repeated_order_joins_the_running_job, owner_on_disk) {
  size_t runs = 0;
  auto count = job_of(once("count", [&runs](job_host&) { ++runs; }));
  for (uint64_t version : {1u, 1u, 2u})
    runner->start(count, {{1, 2}, version, owner()});
  run();
  BOOST_TEST(runs == 1u);
  BOOST_TEST(confirmed == 2u);
}

BOOST_FIXTURE_TEST_CASE(a_job_that_frees_no_space_waits_for_it, owner_on_disk) {
  size_t runs = 0;
  is_full = true;
  runner->start(job_of(once("count", [&runs](job_host&) { ++runs; })));
  run();
  pass(limits::job_longest_pause);
  BOOST_TEST(runs == 0u);
  BOOST_TEST(runner->waits_for(record::job_kind::wipe) == "disk space");
  is_full = false;
  pass(limits::job_longest_pause);
  BOOST_TEST(runs == 1u);
}

BOOST_FIXTURE_TEST_CASE(a_stall_keeps_its_age_across_a_restart, owner_on_disk) {
  auto stuck = job_of({"wait", [](step_input) { return progress::wait_for("something"); }});
  runner->start(stuck);
  run();
  for (unsigned i = 0; i < 60; ++i)
    pass(std::chrono::seconds{1});
  restart();
  runner->start(stuck);
  run();
  BOOST_TEST(stalled_for() == 60'000'000);
}

BOOST_FIXTURE_TEST_CASE(an_expected_wait_is_no_stall, owner_on_disk) {
  runner->start(job_of({"wait", [](step_input) { return progress::wait_for("a case", true); }}));
  run();
  pass(std::chrono::minutes{1});
  BOOST_TEST(runner->size() == 1u);
  BOOST_TEST(stalled_for() == 0);
}

BOOST_AUTO_TEST_SUITE_END()
