#include "schema/id_text.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/webhooks.hpp"
#include "tests/actors/core/webhooks/webhook_world.hpp"
#include "tests/support/from_environment.hpp"

BOOST_AUTO_TEST_SUITE(dispatcher_test)

using namespace parley;
using namespace parley::testing;

struct world : webhook_world {
  /// Says that each acknowledged message has come, and none before an earlier one; gives how many
  /// came again.
  size_t judge() {
    std::map<std::string, seq_t> heads;
    size_t repeated = 0;
    for (auto& x : taken) {
      auto& head = heads[x["data"]["conversation"]];
      seq_t seq = x["data"]["seq"];
      BOOST_REQUIRE_LE(seq, head + 1);
      repeated += seq <= head;
      head = std::max(head, seq);
    }
    for (auto& [id, last] : acknowledged)
      BOOST_REQUIRE_GE(heads[in_hex(id)], last);
    return repeated;
  }

  void answer_with(uint16_t status, std::chrono::seconds retry_after = {}) {
    answer = [status, retry_after](auto&) {
      return http_result{.status = status, .retry_after = retry_after};
    };
  }

  void refuse_text(const std::string& text) {
    answer = [text](const nlohmann::json& events) {
      auto has_it = [&text](const nlohmann::json& x) { return x["data"]["text"] == text; };
      auto refused = std::any_of(events.begin(), events.end(), has_it);
      return http_result{.status = refused ? uint16_t{422} : uint16_t{204}};
    };
  }
};

BOOST_FIXTURE_TEST_CASE(without_a_webhook_no_row_is_written_for_one, world) {
  write(1);
  pass(2s);
  BOOST_TEST(acknowledged.size() == 1u);
  BOOST_TEST(count_rows(keys::webhook_places) == 0u);
}

BOOST_FIXTURE_TEST_CASE(events_come_once_in_batches_within_their_limits, world) {
  add_webhook();
  answer = [](const nlohmann::json& events) {
    BOOST_TEST(events.size() <= limits::webhook_batch_events);
    return http_result{.status = 200};
  };
  for (size_t i = 0; i < 1500; ++i)
    write(i % 30, i % 30 < 3 ? std::string(limits::text_bytes, '\n') : "hello");
  pass(3s);
  BOOST_TEST(judge() == 0u);
  BOOST_TEST(taken.size() == 1500u);
  BOOST_TEST(tries.size() < 150u);
  BOOST_TEST(largest_body <= limits::webhook_batch_bytes);
  BOOST_TEST(most_requests <= limits::webhook_requests);
  BOOST_TEST(count_rows(keys::webhook_places) == 0u);
}

BOOST_AUTO_TEST_CASE(crashes_and_failures_lose_no_event_and_keep_the_order) {
  auto first = from_environment("PARLEY_FIRST_SEED", 1);
  for (auto seed = first; seed < first + from_environment("PARLEY_SEEDS", 10); ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      world x;
      x.dice.seed(seed);
      x.add_webhook();
      x.answer = [&x](const nlohmann::json& events) {
        auto status = std::array<uint16_t, 8>{0, 503, 400, 200, 200, 200, 200, 200}[x.dice() % 8];
        return http_result{.status = status == 400 && events.size() == 1 ? uint16_t{200} : status};
      };
      for (int round = 0; round < 100; ++round) {
        for (auto count = x.dice() % 6; count != 0; --count)
          x.write(x.dice() % 5);
        x.run(x.dice() % 60);
        if (auto drawn = x.dice() % 12; drawn == 0)
          x.crash();
        else if (drawn == 5)
          x.live->dispatcher.start_over();
        else if (drawn < 5)
          x.pass(drawn * 100ms, 100ms);
      }
      x.answer_with(200);
      x.pass(80s, 4s);
      x.pass(3s, 500ms);
      x.judge();
      BOOST_TEST(x.count_rows(keys::webhook_places) == 0u);
    }
}

BOOST_FIXTURE_TEST_CASE(an_hour_without_the_receiver_costs_no_memory_and_no_event, world) {
  constexpr size_t chats = 2 * limits::webhook_sources;
  add_webhook();
  answer_with(503);
  write(0);
  pass(1s);
  for (size_t i = 0; i < chats; ++i)
    write(i);
  pass(1h, 5min);
  BOOST_TEST(meters.read().waiting == chats);
  BOOST_TEST(most_open <= limits::webhook_page_rows);
  BOOST_TEST(live->rooms.size() <= limits::webhook_page_rows);
  answer_with(204);
  pass(2min, 1min);
  pass(10s);
  BOOST_TEST(judge() == 0u);
  BOOST_TEST(taken.size() == chats + 1);
}

BOOST_FIXTURE_TEST_CASE(events_stay_on_the_disk_while_a_failed_receiver_is_tried_again, world) {
  constexpr size_t chats = 2 * limits::webhook_page_rows;
  add_webhook();
  answer_with(503);
  write(0);
  pass(500ms);
  BOOST_REQUIRE(tries.size() == 1u);
  now.steady += 2 * limits::webhook_pauses.front();
  for (size_t i = 0; i < chats; ++i)
    write(i);
  run();
  BOOST_TEST(most_open <= limits::webhook_page_rows);
  answer_with(204);
  pass(10s);
  BOOST_TEST(judge() == 0u);
  BOOST_TEST(taken.size() == chats + 1);
}

BOOST_FIXTURE_TEST_CASE(more_conversations_than_it_holds_all_get_their_turn, world) {
  add_webhook();
  for (size_t i = 0; i < limits::webhook_sources + 300; ++i)
    write(i);
  while (!live->residents.empty() || !live->disk.empty() || !live->events.empty()) {
    auto slow = std::exchange(live->receiver, {});
    run(1);
    live->receiver.insert(live->receiver.begin(), slow.begin(), slow.end());
    if (live->receiver.size() == limits::webhook_requests && most_open >= limits::webhook_sources)
      break;
  }
  pass(2s);
  BOOST_TEST(most_open >= limits::webhook_sources);
  BOOST_TEST(most_open <= limits::webhook_sources + limits::webhook_page_rows);
  BOOST_TEST(judge() == 0u);
}

BOOST_FIXTURE_TEST_CASE(events_whose_announcement_is_lost_are_found, world) {
  add_webhook();
  pass(5s);
  loses_announcements = true;
  for (size_t i = 0; i < 3 * limits::webhook_batch_events; ++i)
    write(i % 2);
  pass(1min, 500ms);
  BOOST_TEST(judge() == 0u);
  BOOST_TEST(taken.size() == 3 * limits::webhook_batch_events);
}

BOOST_FIXTURE_TEST_CASE(pauses_grow_and_follow_retry_after, world) {
  add_webhook();
  answer_with(500);
  write(1);
  pass(3min, 100ms);
  BOOST_REQUIRE_GE(tries.size(), 5u);
  for (size_t i = 0; auto wanted : {1s, 5s, 30s, 60s}) {
    auto pause = tries[i + 1] - tries[i];
    BOOST_TEST((pause >= wanted * 0.8 && pause <= wanted * 1.2 + 400ms));
    ++i;
  }
  answer_with(429, 10min);
  tries.clear();
  pass(10min, 5s);
  BOOST_TEST(tries.size() == 1u);
}

BOOST_FIXTURE_TEST_CASE(what_retention_has_deleted_is_reported_as_lost, world) {
  add_webhook();
  answer_with(503);
  conversation_id room{1, 2};
  say(room, wire::create_room{1, "room", {}});
  say(room, wire::change_room{.room = room, .what = wire::room_change::keep, .keep = {60, 0}});
  say(room, wire::send{room, {}, ++numbers, 0, {{}, "gone"}});
  pass(5min, 10s);
  say(room, wire::send{room, {}, ++numbers, 0, {{}, "kept"}});
  answer_with(204);
  change({change_webhook::verb::renew_secret, {.id = {1}}});
  pass(2s);
  BOOST_REQUIRE_EQUAL(taken.size(), 2u);
  BOOST_TEST(taken[0]["type"] == "events.lost");
  BOOST_TEST((taken[0]["data"]["from"] == 1 && taken[0]["data"]["to"] == 3));
  BOOST_TEST(taken[1]["data"]["text"] == "kept");
  BOOST_TEST(meters.read().lost == 3u);
}

BOOST_FIXTURE_TEST_CASE(dead_letters_are_limited_in_number_and_age_and_count_as_lost, world) {
  constexpr auto bad = limits::dead_letters_kept + 5;
  add_webhook();
  refuse_text("bad");
  for (size_t i = 1; i <= bad; ++i)
    if (write(1, "bad"); i % (limits::webhook_refusals - 1) == 0)
      write(1);
  pass(15s);
  BOOST_TEST(meters.read().refused == bad);
  BOOST_TEST(count_rows(keys::dead_letters) == limits::dead_letters_kept);
  BOOST_TEST(meters.read().lost == 5u);
  pass(limits::webhook_events_kept + 48h, 24h);
  BOOST_TEST(count_rows(keys::dead_letters) == 0u);
  BOOST_TEST(meters.read().lost == bad);
}

BOOST_FIXTURE_TEST_CASE(events_wait_while_a_wrong_secret_has_every_one_refused, world) {
  constexpr size_t count = 200;
  add_webhook();
  answer_with(400);
  for (size_t i = 0; i < count; ++i)
    write(1);
  pass(3min, 1s);
  BOOST_TEST(meters.read().refused < 2 * limits::webhook_refusals);
  BOOST_REQUIRE(troubles.size() == 1u);
  BOOST_TEST(troubles[0].find("secret") != std::string::npos);
  answer_with(204);
  give(nobody_in(shard_of(acknowledged.begin()->first)),
       inbox_event{command{1, dead_letters{{1}, true}}});
  pass(5s);
  BOOST_TEST(taken.size() == count);
  BOOST_TEST(meters.read().lost + count_rows(keys::dead_letters) == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_long_run_of_bad_events_holds_nothing_up_for_ever, world) {
  add_webhook();
  refuse_text("bad");
  for (size_t i = 0; i < limits::webhook_refusals + 5; ++i)
    write(1, "bad");
  write(1);
  pass(10min, 2s);
  BOOST_TEST(taken.size() == 1u);
  BOOST_TEST(troubles.back() == "");
}

BOOST_FIXTURE_TEST_CASE(batches_shrink_for_a_receiver_that_takes_little, world) {
  constexpr size_t count = 300;
  add_webhook();
  answer = [](const nlohmann::json& events) {
    return http_result{.status = events.dump().size() > 30'000 ? uint16_t{413} : uint16_t{204}};
  };
  for (size_t i = 0; i < count; ++i)
    write(1, std::string(1000, 'x'));
  pass(10s);
  BOOST_TEST(judge() == 0u);
  BOOST_TEST(largest_body <= 100'000u); // What Express takes.
  BOOST_TEST(tries.size() < count / 5);
}

BOOST_FIXTURE_TEST_CASE(a_replay_goes_on_after_a_crash_and_is_not_done_twice, world) {
  write(1, "too old");
  pass(1h, 30min);
  auto since = now.wall;
  for (size_t i = 0; i < 20; ++i)
    write(i);
  run();
  add_webhook();
  give(nobody_in({0}), inbox_event{command{1, change_webhook{change_webhook::verb::replay,
                                                             {.id = {1}, .replay_since = since}}}});
  run(200);
  crash();
  pass(5s);
  std::set<std::string> ids;
  for (auto& x : std::exchange(taken, {})) {
    ids.insert(x["id"]);
    BOOST_TEST(x["data"]["text"] == "hello");
  }
  BOOST_TEST(ids.size() == 20u);
  crash();
  pass(5s);
  BOOST_TEST(taken.empty());
}

BOOST_FIXTURE_TEST_CASE(a_webhook_that_is_removed_leaves_no_row, world) {
  add_webhook();
  answer_with(400);
  write(1);
  pass(1s);
  answer_with(503);
  write(2);
  pass(1min, 5s);
  BOOST_TEST(count_rows(keys::webhook_places) + count_rows(keys::dead_letters) == 2u);
  change({change_webhook::verb::remove, {.id = {1}}});
  pass(10s, 500ms);
  BOOST_TEST(count_rows(keys::webhook_places) + count_rows(keys::dead_letters) == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_late_event_for_a_removed_webhook_is_erased, world) {
  add_webhook();
  change({change_webhook::verb::remove, {.id = {1}}});
  pass(1min, 500ms);
  user_id user{1, 2};
  effect late;
  late.put(keys::person_event(user, {1}, 1), frame{std::string{"an event"}});
  BOOST_REQUIRE(disk.write({&late, 1}).ok());
  pass(1min, 500ms);
  BOOST_REQUIRE(count_rows(keys::person_events) == 1u);
  dispatch(dispatcher_event{events_wait{same_bits<event_source>(user), {.webhook = {1}}}});
  pass(10s, 500ms);
  BOOST_TEST(count_rows(keys::person_events) == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_listener_that_is_gone_loses_its_webhook, world) {
  change({change_webhook::verb::add, {.url = std::string{listener_url}}, change_webhook::url});
  for (int second = 0; second < 20; ++second) {
    dispatch(dispatcher_event{command{1, ask_dispatcher{ask_dispatcher::verb::listen, {1}}}});
    pass(1s, 1s);
  }
  BOOST_TEST(live->settings->webhooks.size() == 1u);
  pass(limits::listener_gone_after + 1s, 1s);
  BOOST_TEST(live->settings->webhooks.empty());
}

BOOST_FIXTURE_TEST_CASE(a_room_lets_nothing_past_a_before_send_hook_that_its_node_lacks, world) {
  change({change_webhook::verb::add,
          {.url = "http://hook", .before_send = true},
          change_webhook::url | change_webhook::fails_open});
  live = std::make_unique<node>(meters);
  write(1);
  run();
  BOOST_TEST(acknowledged.empty());
  BOOST_TEST(live->settings->before_send() != nullptr);
}

BOOST_FIXTURE_TEST_CASE(no_message_of_a_person_grows_past_a_before_send_hook, world) {
  auto finished = [this] {
    auto chat = direct_conversation(user_of("ada"), user_of("bob"));
    say(chat, wire::grow{{}, "bob", ++numbers, wire::grow_step::end, 0, {{}, "unasked"}});
    run();
    return acknowledged[chat];
  };
  BOOST_TEST(finished() == 1u);
  change({change_webhook::verb::add,
          {.url = "http://hook", .before_send = true},
          change_webhook::url | change_webhook::fails_open});
  BOOST_TEST(finished() == 1u);
}

BOOST_AUTO_TEST_SUITE_END()
