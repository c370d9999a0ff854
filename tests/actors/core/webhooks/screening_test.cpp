#include "actors/core/webhooks/screening.hpp"

#include "actors/core/webhooks/question_text.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/webhooks.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(screening_test)

using namespace parley;
using namespace std::chrono_literals;

struct gate {
  static constexpr conversation_id room{1, 2};

  webhook_meters meters;
  core::screening core{meters};
  webhook_actions out;
  moment now{1'000'000, 1h};
  uint64_t numbers = 0;
  uint64_t versions = 0;
  std::string tenant;

  gate() {
    set({.fails_open = true});
  }

  void set(webhook hook) {
    hook.before_send = true;
    hook.timeout_ms = 1000;
    core.follow(std::make_shared<const cluster_settings>(
      cluster_settings{++versions, {1}, {std::move(hook)}}));
  }

  origin_ptr say(const std::string& who,
                 wire::client_body what = wire::send{room, {}, 1, 0, {{}, "hi"}}) {
    auto from = std::make_shared<const origin>(on_behalf_of(who, tenant));
    auto bytes = wire::encode(wire::client_frame{++numbers, what});
    core.step(room, {from, {{numbers, std::move(what), bytes}}}, now, out);
    return from;
  }

  void answer(size_t post, std::string body = R"({"allow": true})") {
    core.step({.number = out.posts.at(post).number, .status = 200, .body = std::move(body)}, now,
              out);
  }

  void pass(std::chrono::milliseconds time) {
    now.steady += time;
    core.step(tick{}, now, out);
  }

  /// What has gone on: the number of each request, and + or - for its verdict.
  std::string passed() const {
    std::string result;
    for (auto& mail : out.rooms) {
      auto& x = std::get<requests>(mail.what);
      result += std::to_string(x.items[0].number) + " +-"[static_cast<size_t>(x.from->verdict)];
    }
    return result;
  }
};

BOOST_FIXTURE_TEST_CASE(a_user_is_asked_about_one_by_one_and_keeps_the_order, gate) {
  say("ada");
  say("ada", wire::typing{room, {}});
  say("ada");
  say("bob", wire::typing{room, {}});
  BOOST_TEST(out.posts.size() == 1u);
  answer(0, R"({"allow": false, "text": "no"})");
  answer(1);
  BOOST_TEST(passed() == "4 1-2 3+");
  BOOST_TEST(std::get<requests>(out.rooms[1].what).from->refusal == "no");
  BOOST_TEST(core.open() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_flood_is_too_fast_and_times_nothing_out, gate) {
  for (size_t i = 0; i < limits::before_send_waiting + 3; ++i)
    say("eve");
  BOOST_TEST(out.parcels.at(0).frames.size() == 2u);
  for (size_t i = 0; i <= limits::before_send_waiting; ++i) {
    pass(900ms);
    answer(i, R"({"allow": false})");
  }
  BOOST_TEST(meters.read().not_allowed == limits::before_send_waiting + 1);
  BOOST_TEST(meters.read().failed_open == 0u);
}

BOOST_FIXTURE_TEST_CASE(what_waits_behind_a_question_is_limited_in_number, gate) {
  say("eve");
  for (size_t i = 0; i < limits::before_send_line_requests; ++i)
    say("eve", wire::list_members{room, {}, 0});
  BOOST_TEST(out.parcels.at(0).frames.size() == 1u);
  answer(0);
  BOOST_TEST(out.rooms.size() == limits::before_send_line_requests);
}

BOOST_FIXTURE_TEST_CASE(what_waits_behind_a_question_is_limited_in_size, gate) {
  constexpr auto fitting = limits::before_send_line_bytes / limits::text_bytes;
  const std::string body(limits::text_bytes, 'x');
  set({.kinds = {"text"}});
  say("eve");
  for (size_t i = 0; i < 2 * fitting; ++i)
    say("eve", wire::send{room, {}, 1, 0, {"signal", body}});
  BOOST_TEST(out.parcels.at(0).frames.size() == fitting);
}

BOOST_FIXTURE_TEST_CASE(a_question_that_a_changed_hook_does_not_want_has_no_verdict, gate) {
  for (size_t i = 0; i <= limits::before_send_questions; ++i)
    say("user" + std::to_string(i));
  set({.rooms = {{3, 4}}});
  answer(0);
  BOOST_TEST(passed() == "1+65 ");
  BOOST_TEST(meters.read().allowed == 1u);
}

BOOST_FIXTURE_TEST_CASE(after_starting_over_no_old_answer_decides_a_new_question, gate) {
  say("ada");
  core.start_over();
  say("ada");
  answer(0);
  answer(1, R"({"allow": false})");
  BOOST_TEST(passed() == "2-");
}

BOOST_FIXTURE_TEST_CASE(users_take_turns_when_the_node_has_too_many_questions, gate) {
  for (size_t i = 0; i <= limits::before_send_questions; ++i)
    say("user" + std::to_string(i));
  say("user0");
  BOOST_TEST(out.posts.size() == limits::before_send_questions);
  pass(300ms);
  answer(0);
  BOOST_TEST(out.posts.back().body.find(R"("sender":"user64")") != std::string::npos);
  BOOST_TEST((out.posts.back().within == 1s));
}

BOOST_FIXTURE_TEST_CASE(tenants_take_turns_when_the_node_has_too_many_questions, gate) {
  tenant = "north";
  for (size_t i = 0; i < 3 * limits::before_send_questions; ++i)
    say("user" + std::to_string(i));
  tenant = "south";
  say("zoe");
  say("yan");
  for (size_t i = 0; auto sender : {"zoe", "user64", "yan", "user65", "user66"}) {
    answer(i++);
    BOOST_TEST(out.posts.back().body.find(sender) != std::string::npos, sender);
  }
}

BOOST_FIXTURE_TEST_CASE(a_question_that_was_never_sent_does_not_fail_open, gate) {
  for (size_t i = 0; i <= limits::before_send_questions; ++i)
    say("user" + std::to_string(i));
  pass(1s);
  BOOST_TEST(passed().ends_with("64+"));
  pass(limits::before_send_queued_for);
  BOOST_TEST(passed().ends_with("64+65 "));
  BOOST_TEST(meters.read().failed_unsent == 1u);
  answer(0);
  BOOST_TEST(out.posts.size() == limits::before_send_questions);
}

BOOST_FIXTURE_TEST_CASE(a_question_whose_rows_were_not_read_does_not_fail_open, gate) {
  webhook hook{.fails_open = true};
  hook.with = {"people"};
  set(hook);
  say("ada");
  say("bob");
  core.step(rows{out.loads.at(0).token, ec::retry, {}}, now, out);
  pass(1s);
  BOOST_TEST(passed() == "1 2 ");
  BOOST_TEST(out.news.empty());
}

BOOST_FIXTURE_TEST_CASE(without_an_answer_in_time_it_fails_open_or_closed, gate) {
  say("ada");
  pass(999ms);
  BOOST_TEST(passed().empty());
  pass(1ms);
  answer(0, R"({"allow": false})");
  set({.fails_open = false});
  say("ada");
  pass(1s);
  BOOST_TEST(passed() == "1+2 ");
  BOOST_TEST(out.news.size() == 1u);
}

BOOST_FIXTURE_TEST_CASE(only_chosen_rooms_and_kinds_are_asked_about_and_no_service, gate) {
  say("service");
  set({.rooms = {{3, 4}}});
  say("ada");
  set({.kinds = {"text"}});
  say("ada", wire::send{room, {}, 1, 0, {"signal", "x"}});
  say("ada");
  BOOST_TEST(passed() == "1 2 3 ");
  BOOST_TEST(out.posts.size() == 1u);
}

BOOST_FIXTURE_TEST_CASE(what_a_connection_has_left_behind_goes_nowhere, gate) {
  say("ada")->end.leave();
  answer(0);
  BOOST_TEST(passed().empty());
}

BOOST_AUTO_TEST_CASE(only_allow_true_or_false_is_a_verdict) {
  auto read = [](std::string body, uint16_t status = 200) {
    return core::read_verdict({.status = status, .body = std::move(body)});
  };
  for (auto& body : std::vector<std::string>{"", "true", "{}", R"({"allow":1})",
                                             R"([{"allow":true}])", std::string(60'000, '[')})
    BOOST_TEST((read(body).what == verdict::none));
  BOOST_TEST((read(R"({"allow":true})", 204).what == verdict::none));
  std::string words(limits::refusal_bytes - 1, 'x');
  BOOST_TEST(read(R"({"allow":false,"text":")" + words + "雪\"}").text == words);
}

BOOST_FIXTURE_TEST_CASE(the_hook_is_asked_about_the_text_of_a_reaction, gate) {
  say("eve", wire::revise{room, 1, 0, {2, wire::revision_kind::unreact, {}, "buy now"}});
  say("eve", wire::revise{room, 2, 0, {2, wire::revision_kind::react, {}, "buy now"}});
  BOOST_REQUIRE(out.posts.size() == 1u);
  for (auto part : {R"("about":"reaction")", R"("text":"buy now")", R"("target":2)"})
    BOOST_TEST(out.posts[0].body.find(part) != std::string::npos, out.posts[0].body);
  answer(0, R"({"allow": false})");
  BOOST_TEST(passed() == "1 2-");
}

BOOST_AUTO_TEST_SUITE_END()
