#include "tests/actors/core/webhooks/webhook_world.hpp"
#include "tests/support/codes.hpp"

BOOST_AUTO_TEST_SUITE(dispatcher_requests_test)

using namespace parley;

namespace {

const change_webhook add_feed{change_webhook::verb::add, {.pull = true}};

struct feeds : testing::webhook_world {
  /// Returns the code of the refusal, or `none`.
  ec pull(uint64_t feed) {
    refusals.clear();
    auto burst = burst_of(wire::pull{feed, 5});
    burst.from = testing::logged_in({burst.from->session,
                                     user_of("shop"),
                                     {7},
                                     record::role::service,
                                     "shop",
                                     true,
                                     scope::read});
    give(nobody_in({5}), inbox_event{std::move(burst)});
    run();
    return refusals.empty() ? ec::none : refusals.front();
  }

  /// Only shard 0 gets the feed, and the node forgets it.
  void add_feed_without_copies() {
    give(nobody_in({0}), inbox_event{command{1, add_feed}});
    run();
    crash();
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_feed_exists_before_a_new_dispatcher_has_read_the_settings, feeds) {
  change(add_feed);
  auto settings = live->settings;
  crash();
  live->settings = settings; // A node reads them from a replica at its start.
  BOOST_TEST(pull(1) == ec::none);
  BOOST_TEST(pull(2) == ec::no_request);
}

BOOST_FIXTURE_TEST_CASE(a_shard_whose_copy_is_older_than_a_feed_asks_shard_0, feeds) {
  add_feed_without_copies();
  BOOST_TEST(pull(1) == ec::none);
}

BOOST_FIXTURE_TEST_CASE(a_shard_that_cannot_know_of_a_feed_answers_retry, feeds) {
  add_feed_without_copies();
  reads_of_others_fail = true;
  BOOST_TEST(pull(1) == ec::retry);
  for (const auto& asked : {command{1, dead_letters{{1}}},
                            command{1, ask_dispatcher{ask_dispatcher::verb::listen, {1}}}}) {
    last_outcome = {};
    give(nobody_in({5}), inbox_event{asked});
    run();
    BOOST_TEST(last_outcome.code == ec::retry);
  }
}

BOOST_AUTO_TEST_SUITE_END()
