#include "actors/core/push/notifier.hpp"

#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"
#include "tests/actors/core/push/push_samples.hpp"

#include <boost/test/unit_test.hpp>

#include <random>

BOOST_AUTO_TEST_SUITE(notifier_test)

using namespace parley;
using namespace parley::push_samples;
using namespace std::chrono_literals;

using ending = push_answer::ending;
using enum push_outcome;

/// A notifier under virtual time. It checks that each job gets one result in time.
struct lanes {
  lanes() {
    change();
  }

  template <class Event>
  void step(Event&& x) {
    push_actions out;
    core.step(std::forward<Event>(x), now, out);
    take(out);
  }

  void take(push_actions& out) {
    std::ranges::move(out.requests, std::back_inserter(requests));
    std::ranges::move(out.news, std::back_inserter(news));
    for (auto& x : out.inboxes) {
      auto& result = std::get<push_result>(x.what);
      BOOST_REQUIRE((x.to == user_id{1, 2}));
      BOOST_REQUIRE(results.emplace(result.number, result).second);
      BOOST_REQUIRE(now.steady - given.at(result.number)
                    <= limits::push_leaves_within + limits::push_answer_within);
    }
  }

  void change() {
    step(settings);
  }

  uint64_t give(push_job x) {
    auto number = x.number = given.size();
    given.push_back(now.steady);
    step(std::move(x));
    return number;
  }

  uint64_t give(const std::string& app, push_kind kind = push_kind::message) {
    return give(job_for(app, kind));
  }

  uint64_t give_to_host(const std::string& host) {
    auto x = job_for("web");
    x.to.address = "https://" + host + "/x";
    return give(x);
  }

  uint64_t give_in(conversation_id conversation) {
    auto x = job_for("ios");
    x.conversation = conversation;
    return give(x);
  }

  /// Each is of another conversation.
  void give_many(size_t count) {
    for (size_t i = 0; i < count; ++i)
      give_in({9, given.size()});
  }

  void announce(size_t members) {
    for (size_t i = 0; i < members; ++i)
      give_in({8, 8});
  }

  /// Answers each open request, also those that leave meanwhile.
  void answer_all(uint16_t status) {
    while (answered < requests.size())
      answer(answered++, status);
  }

  size_t count_news(push_news::verb what) const {
    return static_cast<size_t>(std::ranges::count(news, what, &push_news::what));
  }

  void answer(size_t request, uint16_t status, std::string body = {}) {
    step(push_answer{requests.at(request).number, ending::answered, status, std::move(body)});
  }

  void answer_last(uint16_t status, std::string body = {}) {
    answer(requests.size() - 1, status, std::move(body));
  }

  void fail(size_t request, ending how = ending::unreachable) {
    step(push_answer{.number = requests.at(request).number, .how = how, .trouble = "down"});
  }

  void grant() {
    BOOST_REQUIRE(requests.back().url == "https://oauth.invalid/token");
    answer_last(200, R"({"access_token": "t", "expires_in": 3600})");
  }

  void pass(std::chrono::microseconds time) {
    auto go_to = [this](std::chrono::microseconds at) {
      now.wall += (at - now.steady).count();
      now.steady = at;
    };
    auto end = now.steady + time;
    while (core.next_deadline() <= end) {
      go_to(std::max(core.next_deadline(), now.steady));
      step(tick{});
      BOOST_REQUIRE(core.next_deadline() > now.steady);
    }
    go_to(end);
  }

  bool ended(uint64_t job, push_outcome as) const {
    return results.contains(job) && results.at(job).outcome == as;
  }

  uint32_t paused(const std::string& app) const {
    return core.figures().apps.at(app).paused_lanes;
  }

  void pause_ios() {
    give("ios");
    fail(requests.size() - 1);
    BOOST_REQUIRE(paused("ios") == 1);
    requests.clear();
  }

  push_settings settings{{ios_app(), android_app(), web_app()}};
  moment now{noon, 1h};
  core::notifier core;
  std::vector<std::chrono::microseconds> given;
  std::vector<push_request> requests;
  size_t answered = 0; ///< By answer_all().
  std::vector<push_news> news;
  std::map<uint64_t, push_result> results;
};

BOOST_FIXTURE_TEST_CASE(it_has_no_timer_before_the_first_job_and_after_a_quiet_time, lanes) {
  BOOST_TEST((core.next_deadline() == never));
  auto job = give("ios");
  pass(50ms);
  answer(0, 200);
  BOOST_TEST(ended(job, sent));
  BOOST_TEST(core.figures().delays.sum_us == 50'000);
  BOOST_TEST(core.figures().apps.at("ios").results[0] == 1);
  pass(limits::push_lane_idle);
  BOOST_TEST((core.next_deadline() == never));
}

BOOST_FIXTURE_TEST_CASE(a_job_without_a_working_app_or_a_future_is_refused, lanes) {
  settings.apps[0].off = true;
  settings.apps[1].key = "damaged";
  change();
  auto expired = job_for("web");
  expired.expires = noon;
  for (auto job : {give("ios"), give("android"), give("gone"), give(expired), give_to_host("x.y")})
    BOOST_TEST(ended(job, refused));
  BOOST_TEST(requests.empty());
}

BOOST_FIXTURE_TEST_CASE(a_lane_has_500_requests_under_way_and_4096_queued, lanes) {
  give_many(limits::push_lane_requests + limits::push_lane_queue);
  BOOST_TEST(requests.size() == limits::push_lane_requests);
  BOOST_TEST(results.empty());
  BOOST_TEST(ended(give("ios"), later));
  answer(0, 200);
  BOOST_TEST(requests.size() == limits::push_lane_requests + 1);
}

BOOST_FIXTURE_TEST_CASE(a_ring_overtakes_and_displaces_others, lanes) {
  give_many(limits::push_lane_requests + limits::push_lane_queue);
  auto ring = give("ios", push_kind::ring);
  BOOST_TEST(ended(ring - 1, later));
  answer(0, 200);
  answer_last(200);
  BOOST_TEST(ended(ring, sent));
}

BOOST_FIXTURE_TEST_CASE(a_job_waits_5_seconds_to_leave_and_10_for_its_answer, lanes) {
  give_many(limits::push_lane_requests + 1);
  pass(5s - 1us);
  BOOST_TEST(results.empty());
  pass(1us);
  BOOST_TEST(results.at(limits::push_lane_requests).reason == "it could not leave in 5 s");
  pass(5s - 1us);
  BOOST_TEST(results.size() == 1);
  pass(1us);
  BOOST_TEST(results.at(0).reason == "no answer in 10 s");
  answer(0, 200);
  BOOST_TEST(ended(0, later));
  BOOST_TEST(paused("ios") == 0);
  BOOST_TEST(core.figures().waiting == 0);
}

BOOST_FIXTURE_TEST_CASE(an_announcement_leaves_requests_free_and_ranks_last, lanes) {
  announce(2000);
  BOOST_TEST(requests.size() == 400u);
  give_many(100);
  BOOST_TEST(requests.size() == 500u);
  auto direct = give_in({7, 7});
  answer(0, 200);
  answer_last(200);
  BOOST_TEST(ended(direct, sent));
  announce(limits::push_lane_queue);
  give_many(2);
  BOOST_TEST(!results.contains(given.size() - 1));
}

BOOST_FIXTURE_TEST_CASE(a_slow_provider_has_a_backlog_and_a_failed_one_has_none, lanes) {
  announce(400);
  BOOST_TEST(!core.has_backlog(now.steady));
  for (size_t second = 0; second < 8; ++second) {
    announce(200);
    pass(1s);
    answer(second, 200);
    BOOST_TEST(core.has_backlog(now.steady));
  }
  pass(4s);
  announce(2000);
  pass(1s);
  BOOST_TEST(!core.has_backlog(now.steady));
}

BOOST_FIXTURE_TEST_CASE(an_exhausted_quota_slows_a_lane_to_one_request_a_second, lanes) {
  give_many(2000);
  answer_all(429);
  BOOST_TEST(requests.size() <= 500u);
  auto before = requests.size();
  for (int second = 0; second < 30; ++second) {
    give_many(100);
    pass(1s);
    answer_all(429);
  }
  BOOST_TEST(requests.size() == before + 30);
  BOOST_TEST(count_news(push_news::verb::throttled) == 1u);
  BOOST_TEST(core.figures().apps.at("ios").throttled_lanes == 1u);
  give_many(2000);
  pass(1s);
  answer_all(200);
  BOOST_TEST(core.figures().waiting == 0u);
  pass(1min);
  give_many(1);
  answer_all(200);
  BOOST_TEST(count_news(push_news::verb::unthrottled) == 1u);
  BOOST_TEST(core.figures().apps.at("ios").throttled_lanes == 0u);
}

BOOST_FIXTURE_TEST_CASE(some_throttled_devices_do_not_slow_a_lane, lanes) {
  for (int i = 0; i < 2000; ++i) {
    give_many(1);
    answer_all(i % 4 == 0 ? 429 : 200);
  }
  BOOST_TEST(requests.size() == 2000u);
  BOOST_TEST(news.empty());
}

BOOST_FIXTURE_TEST_CASE(a_full_or_paused_lane_delays_no_other, lanes) {
  give_many(limits::push_lane_requests + 1);
  give_to_host("push.invalid");
  fail(requests.size() - 1);
  BOOST_TEST(paused("web") == 1);
  auto job = give_to_host("other.invalid:8443");
  answer_last(201);
  BOOST_TEST(ended(job, sent));
}

BOOST_FIXTURE_TEST_CASE(a_paused_lane_tries_one_request_every_10_seconds, lanes) {
  pause_ios();
  auto early = give("ios");
  pass(8s);
  BOOST_TEST(results.at(early).reason == "down");
  give_many(3);
  pass(2s - 1us);
  BOOST_TEST(requests.empty());
  pass(1us);
  fail(0);
  pass(9s);
  give_many(3);
  BOOST_TEST(requests.size() == 1);
  pass(1s);
  BOOST_TEST(requests.size() == 2);
  answer(1, 410);
  BOOST_TEST(requests.size() == 4);
  BOOST_TEST(paused("ios") == 0);
  BOOST_TEST(news.size() == 2);
}

BOOST_FIXTURE_TEST_CASE(an_answer_from_before_a_change_of_state_changes_nothing, lanes) {
  give_many(3);
  fail(0);
  answer(1, 200);
  BOOST_TEST(paused("ios") == 1);
  give("ios", push_kind::test);
  answer_last(200);
  fail(2);
  BOOST_TEST(paused("ios") == 0);
}

BOOST_FIXTURE_TEST_CASE(a_test_goes_through_a_paused_lane, lanes) {
  pause_ios();
  give("ios");
  auto test = give("ios", push_kind::test);
  BOOST_TEST(requests.size() == 1);
  answer(0, 403, R"({"reason": "InvalidProviderToken"})");
  BOOST_TEST(results.at(test).reason.starts_with("InvalidProviderToken: "));
  BOOST_TEST(paused("ios") == 1);
}

BOOST_FIXTURE_TEST_CASE(no_token_pauses_a_lane, lanes) {
  for (uint16_t status : {400, 401, 403, 404, 410, 413, 429, 500, 503})
    for (auto app : {"ios", "web"}) {
      give(app);
      answer_last(status);
    }
  give("ios");
  fail(requests.size() - 1, ending::broken);
  auto private_one = give("web");
  fail(requests.size() - 1, ending::forbidden);
  BOOST_TEST(ended(private_one, refused));
  give_to_host("made-up.push.apple.com");
  fail(requests.size() - 1);
  BOOST_TEST(paused("ios") + paused("web") == 0);
}

BOOST_FIXTURE_TEST_CASE(the_hosts_of_users_have_only_so_many_lanes, lanes) {
  auto host = [](size_t i) { return std::to_string(i) + ".notify.windows.com"; };
  for (size_t i = 0; i < limits::push_user_lanes; ++i)
    give_to_host(host(i));
  BOOST_TEST(ended(give_to_host(host(1000)), later));
  give_to_host("updates.push.services.mozilla.com");
  give_to_host("push.invalid");
  BOOST_TEST(requests.size() == limits::push_user_lanes + 2);
  fail(0);
  give_to_host(host(1000));
  BOOST_TEST(requests.size() == limits::push_user_lanes + 3);
}

BOOST_FIXTURE_TEST_CASE(new_credentials_end_a_pause_and_use_new_connections, lanes) {
  give("ios");
  fail(0);
  give("ios");
  settings.apps[0].text = true;
  change();
  BOOST_TEST(paused("ios") == 1);
  settings.apps[0].key_id = "OTHER";
  change();
  BOOST_TEST(paused("ios") == 0);
  BOOST_REQUIRE(requests.size() == 2);
  BOOST_TEST(requests[0].headers[0] != requests[1].headers[0]);
  BOOST_TEST(requests[0].pool != requests[1].pool);
}

BOOST_FIXTURE_TEST_CASE(the_queue_of_a_removed_app_is_refused, lanes) {
  auto under_way = give("ios");
  give("ios");
  fail(1);
  auto queued = give("ios");
  settings.apps.erase(settings.apps.begin());
  change();
  BOOST_TEST(ended(queued, refused));
  fail(0);
  BOOST_TEST(ended(under_way, later));
  BOOST_TEST(!core.figures().apps.contains("ios"));
}

BOOST_FIXTURE_TEST_CASE(jobs_of_fcm_share_one_request_for_an_access_token, lanes) {
  give("android");
  give("android");
  BOOST_TEST(requests.size() == 1);
  grant();
  BOOST_TEST(requests.size() == 3);
}

BOOST_FIXTURE_TEST_CASE(a_failed_renewal_pauses_nothing_while_the_old_access_token_holds, lanes) {
  give("android");
  grant();
  pass(50min);
  auto job = give("android");
  BOOST_REQUIRE(requests.size() == 4);
  answer(2, 500);
  answer(3, 200);
  BOOST_TEST(ended(job, sent));
  BOOST_TEST(paused("android") == 0);
}

BOOST_FIXTURE_TEST_CASE(without_an_access_token_the_lane_pauses_and_a_test_says_why, lanes) {
  auto test = give("android", push_kind::test);
  answer(0, 400, R"({"error": "invalid_grant"})");
  BOOST_TEST(results.at(test).reason.starts_with("no access token: invalid_grant: "));
  BOOST_TEST(paused("android") == 1);
  pass(9s);
  auto job = give("android");
  BOOST_TEST(requests.size() == 1);
  pass(1s);
  grant();
  answer_last(200);
  BOOST_TEST(ended(job, sent));
  BOOST_TEST(paused("android") == 0);
}

BOOST_FIXTURE_TEST_CASE(a_returned_job_counts_as_waiting_until_its_device_has_a_result, lanes) {
  pass(90s);
  give("ios");
  answer_last(429);
  pass(1min);
  BOOST_TEST((core.figures().oldest == 90s));
  give("ios");
  answer_last(200);
  pass(1s);
  BOOST_TEST((core.figures().oldest == 0s));
  give("ios");
  answer_last(429);
  pass(2 * limits::push_retry_max);
  BOOST_TEST((core.figures().oldest == 0s));
}

BOOST_AUTO_TEST_CASE(only_so_many_returned_jobs_are_counted) {
  core::returned_jobs returned;
  auto job = job_for("ios");
  for (size_t i = 0; i <= limits::push_returns_counted; ++i) {
    job.to.address = std::to_string(i);
    returned.note(job, {}, {noon + static_cast<time_us>(i)});
  }
  BOOST_TEST(returned.oldest({}).count() == limits::push_returns_counted - 1);
}

BOOST_FIXTURE_TEST_CASE(after_a_defect_all_jobs_return, lanes) {
  give("android");
  give_many(limits::push_lane_requests + 1);
  push_actions out;
  core.start_over(out);
  take(out);
  BOOST_TEST(results.size() == given.size());
  change();
  auto job = give("ios");
  for (size_t i = 0; i + 1 < requests.size(); ++i)
    answer(i, 410);
  BOOST_TEST(!results.contains(job));
}

BOOST_FIXTURE_TEST_CASE(each_job_has_one_result_whatever_happens, lanes) {
  std::mt19937 random{71};
  auto one_of = [&random]<class T>(std::initializer_list<T> all) {
    return all.begin()[random() % all.size()];
  };
  for (int i = 0; i < 20'000; ++i) {
    auto dice = random() % 100;
    auto recent = requests.size() - 1 - random() % std::clamp<size_t>(requests.size(), 1, 6);
    if (dice < 35 || requests.empty()) {
      give(one_of({"ios", "android", "web"}),
           one_of({push_kind::message, push_kind::ring, push_kind::withdrawal, push_kind::test}));
    } else if (dice < 70) {
      answer(recent, one_of({200, 200, 200, 401, 403, 410, 503}),
             R"({"access_token": "t", "expires_in": 60, "reason": "ExpiredProviderToken"})");
    } else if (dice < 80) {
      fail(recent, one_of({ending::broken, ending::unreachable, ending::forbidden}));
    } else if (dice < 98) {
      pass(one_of({1ms, 500ms, 4000ms}));
    } else {
      settings.apps = {ios_app(), android_app(), web_app()};
      settings.apps[random() % 3].off = random() % 4 == 0;
      settings.apps[random() % 3].key_id = one_of({"A", "B"});
      settings.apps[random() % 3].name += one_of({"", "", "", "2"});
      change();
    }
  }
  pass(limits::push_lane_idle + 1min);
  BOOST_TEST(results.size() == given.size());
  BOOST_TEST((core.next_deadline() == never));
  for (auto& [name, x] : core.figures().apps)
    BOOST_TEST(x.paused_lanes + x.throttled_lanes == 0);
}

BOOST_AUTO_TEST_SUITE_END()
