#include "persistence/objects/retrier.hpp"

#include <boost/test/unit_test.hpp>

#include <random>
#include <set>

BOOST_AUTO_TEST_SUITE(retrier_test)

using namespace parley;
using namespace std::chrono_literals;

/// Requests to one store under virtual time.
struct store_requests {
  using time = std::chrono::microseconds;

  const attempt_result slow_down{{ec::retry, "503 SlowDown"}, true};
  const attempt_result no_answer{{ec::retry, "no answer"}};

  retrier with(retry_options how) {
    auto pause = [this](time length) {
      now += length;
      return now < stop_at;
    };
    return {std::move(how), {[this] { return now.count(); }, pause}, [this] { return dice(); }};
  }

  retry_options of_job() {
    return retry_options::for_job([this](const std::string& why) { reports.push_back(why); });
  }

  /// The store fails like this for so long.
  status request(retrier& by, const attempt_result& failure, time lasts = 24h) {
    return by.run([&, until = now + lasts] {
      attempts.push_back(now);
      return now < until ? failure : attempt_result{};
    });
  }

  time now{};
  time stop_at = 24h;
  std::mt19937_64 dice{117};
  std::vector<time> attempts;
  std::vector<std::string> reports;
};

BOOST_FIXTURE_TEST_CASE(a_client_waits_for_two_seconds_and_a_job_for_five_minutes, store_requests) {
  auto client = with({});
  BOOST_TEST((request(client, slow_down).code == ec::retry && now > 1s && now <= 2s));
  auto job = with(of_job());
  BOOST_TEST(request(job, slow_down, 280s).ok());
  auto began = now;
  BOOST_TEST(request(job, no_answer).text == "no answer");
  BOOST_TEST((now - began > 280s && now - began <= 300s));
  BOOST_TEST((reports.size() >= 10 && reports.size() <= 20 && reports[0] == "503 SlowDown"));
}

BOOST_FIXTURE_TEST_CASE(a_store_that_has_never_answered_fails_a_job_at_once, store_requests) {
  auto job = with(of_job());
  BOOST_TEST((request(job, no_answer).code == ec::retry && now <= 2s));
}

BOOST_FIXTURE_TEST_CASE(a_timeout_is_retried_and_a_refusal_is_not, store_requests) {
  auto client = with({});
  auto tries = 0;
  auto hang = [&] {
    ++tries;
    now += 10s;
    return no_answer;
  };
  BOOST_TEST((client.run(hang).code == ec::retry && tries == 3));
  BOOST_TEST((!request(client, {{ec::storage_failed, "403"}}).ok() && attempts.size() == 1));
}

BOOST_FIXTURE_TEST_CASE(no_retry_comes_before_retry_after_or_in_step_with_others, store_requests) {
  auto asking = slow_down;
  asking.retry_after = 10s;
  auto job = with(of_job());
  BOOST_TEST(request(job, asking, 100s).ok());
  std::set<time> pauses;
  for (size_t i = 1; i < attempts.size(); ++i)
    pauses.insert(attempts[i] - attempts[i - 1]);
  BOOST_TEST((*pauses.begin() >= 10s && *pauses.rbegin() <= 12s && pauses.size() > 5));
  auto client = with({});
  auto began = now;
  BOOST_TEST((request(client, asking).code == ec::retry && now == began));
}

BOOST_FIXTURE_TEST_CASE(a_throttling_store_gets_one_request_a_second, store_requests) {
  auto clients = with({});
  while (now < 1min)
    BOOST_REQUIRE(request(clients, slow_down).text == "503 SlowDown");
  BOOST_TEST(std::ranges::count_if(attempts, [](time x) { return x > 30s && x <= 60s; }) <= 30);
  auto began = now;
  for (int i = 0; i < 100; ++i)
    BOOST_REQUIRE(request(clients, {}).ok());
  BOOST_TEST((now - began < 2s));
}

BOOST_FIXTURE_TEST_CASE(a_stop_ends_the_retries, store_requests) {
  stop_at = 1min;
  auto job = with(of_job());
  BOOST_TEST((request(job, slow_down).code == ec::stopping && attempts.back() < stop_at));
}

BOOST_AUTO_TEST_SUITE_END()
