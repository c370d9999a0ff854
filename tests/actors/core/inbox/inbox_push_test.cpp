#include "tests/actors/core/inbox/devices_on_disk.hpp"
#include "tests/actors/core/with_clocks.hpp"

#include "schema/limits/delivery.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"
#include "schema/text/base64.hpp"
#include "tests/support/callers.hpp"

BOOST_AUTO_TEST_SUITE(inbox_push_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

const conversation_id club{1, 2};

/// Ada is in the club, where Bob writes. Her phone has a token of the app `ios`.
struct fixture : with_clocks<devices_on_disk> {
  fixture() {
    put(keys::mailbox(ada, club),
        record::encode(record::mailbox{wire::conversation_kind::room, "Club", 1, 1, 0, 0, 0, {}}));
    record::account bob{"bob", record::role::person, {}, {}, 1};
    bob.profile.display_name = "Bob B.";
    put(keys::account(user_of("bob")), record::encode(bob));
    push_settings apps{{{.name = "ios", .text = true},
                        {.name = "plain"},
                        {.name = "android", .provider = wire::push_provider::fcm},
                        {.name = "web", .provider = wire::push_provider::web}}};
    settings = std::make_shared<const cluster_settings>(
      cluster_settings{.version = 1, .push = std::move(apps)});
    restart();
    BOOST_REQUIRE(asks(phone, wire::set_push{"ios", "0A1B"}) == ec::none);
  }

  void carry(actions&& out) override {
    jobs.insert(jobs.end(), out.pushes.begin(), out.pushes.end());
    for (auto& x : out.relays)
      if (auto added = std::get_if<outbox_added>(&x.what))
        claims.push_back(added->row.claim);
      else
        ++confirmed;
    outcomes.insert(outcomes.end(), out.outcomes.begin(), out.outcomes.end());
    devices_on_disk::carry(std::move(out));
  }

  /// As over HTTP: the device does not come online.
  ec asks(device_id device, const wire::client_body& what) {
    auto from = connection();
    auto bytes = wire::encode(wire::client_frame{1, what});
    auto who = parley::testing::logged_in(origin{from, ada, device, {}, "ada", true});
    step(inbox_event{requests{who, {{1, wire::decode_client(bytes)->body, bytes}}}});
    step(inbox_event{
      parley::head{.conversation = club, .seq = head, .ordinal = head, .has_own = true}});
    return code_of(wire::decode_server(answers.at({from, 1}))->body);
  }

  /// Bob writes, and the club's note comes.
  void bob_writes(std::string_view words, wire::content_extra extra = {}, bool crowded = false) {
    ++head;
    if (!extra.mentions.empty())
      put(keys::mention(club, ada, head), record::encode(record::mention{user_of("bob")}));
    auto rings = extra.alert == wire::alert::ring;
    wire::content content{{}, words, std::make_shared<const wire::content_extra>(std::move(extra))};
    put(keys::message(club, head),
        wire::encode_answer(
          0, wire::message{club, head, head, now.wall, user_of("bob"), "bob", {}, head, content}));
    step(inbox_event{missed_messages{club, head, {head, now.wall, rings, crowded}}});
  }

  /// Bob writes the first message of another room of Ada's. Returns the room.
  conversation_id bob_writes_in(uint64_t room) {
    conversation_id id{2, room};
    put(keys::message(id, 1),
        wire::encode_answer(
          0, wire::message{
               id, 1, 1, now.wall, user_of("bob"), "bob", {}, 1, wire::content{{}, "hello"}}));
    step(inbox_event{missed_messages{id, 1, {1, now.wall}}});
    return id;
  }

  /// Ada is in these rooms too, with the numbers from 0 on.
  void join_rooms(uint64_t count) {
    for (uint64_t room = 0; room < count; ++room)
      put(
        keys::mailbox(ada, {2, room}),
        record::encode(record::mailbox{wire::conversation_kind::room, "Room", 1, 1, 0, 0, 0, {}}));
    restart();
  }

  /// Answers the only job, and returns it.
  push_job answer(push_outcome outcome = push_outcome::sent,
                  std::chrono::seconds retry_after = {}) {
    BOOST_REQUIRE(jobs.size() == 1u);
    auto job = std::exchange(jobs, {})[0];
    step(inbox_event{push_result{job.number, outcome, retry_after}});
    return job;
  }

  /// Lets the inbox sleep and be woken for its timer, as its shard does. Returns the time until a
  /// job.
  std::chrono::microseconds wait_for_job(std::chrono::microseconds most = 1h) {
    auto began = now.steady;
    while (jobs.empty() && now.steady < began + most) {
      auto sleeps = inbox->idle(now) && inbox->timer() != 0;
      slept += sleeps;
      pass(sleeps
             ? std::chrono::microseconds{inbox->timer() - now.wall}
             : std::clamp(inbox->next_deadline(), now.steady + 1ms, now.steady + 1s) - now.steady);
      if (sleeps)
        restart();
      step(inbox_event{tick{}});
    }
    return now.steady - began;
  }

  size_t rows_of(char kind) {
    std::vector<row> found;
    BOOST_REQUIRE(
      run_query(disk, {keys::with_prefix(key{}.byte(shard_of(ada).value).byte(kind))}, found).ok());
    return found.size();
  }

  std::vector<push_job> jobs;
  std::vector<record::token_claim> claims;
  std::vector<outcome> outcomes;
  size_t confirmed = 0;
  size_t slept = 0;
  seq_t head = 0;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(a_note_is_confirmed_before_the_provider_answers_and_a_read_withdraws) {
  bob_writes("lunch?");
  BOOST_TEST((confirmed == 1u && rows_of('T') == 1u));
  auto job = answer();
  BOOST_TEST((job.title == "Club" && job.text == "Bob B.: lunch?" && job.to.address == "0a1b"));
  BOOST_TEST((job.sounds && job.badge == 1u && job.seq == 1u && rows_of('T') == 0u));
  BOOST_TEST(asks(laptop, wire::read{{club, 1}}) == ec::none);
  job = answer();
  BOOST_TEST((job.kind == push_kind::withdrawal && job.badge == 0u && !job.sounds));
  BOOST_TEST(rows_of('J') + rows_of('Y') + rows_of('T') == 0u);
}

BOOST_AUTO_TEST_CASE(a_notification_leaves_only_when_a_later_life_could_withdraw_it) {
  holds_commits = true;
  bob_writes("lunch?");
  BOOST_TEST(jobs.empty());
  holds_commits = false;
  step(committed{held, ec::none});
  BOOST_TEST(answer().seq == 1u);
}

BOOST_AUTO_TEST_CASE(only_a_plain_text_is_shown_and_only_if_app_and_device_allow_it) {
  bob_writes("secret", {.expires = now.wall + 1});
  BOOST_TEST(answer().text == "Bob B.: New message");
  bob_writes("", {wire::sealed{1, "a body"}});
  BOOST_TEST(answer().text == "Bob B.: New message");
  std::string long_text;
  while (long_text.size() < 1000)
    long_text += "\u20ac";
  bob_writes(long_text);
  auto cut = answer().text;
  BOOST_TEST((cut.size() == 254u && is_utf8(cut)));
  for (auto token :
       {wire::set_push{"plain", "0a1b"}, {.app = "ios", .token = "0a1b", .hide_text = true}}) {
    token.words = wire::push_words{.message = "Neu"};
    asks(phone, token);
    bob_writes("secret");
    BOOST_TEST(answer().text == "Bob B.: Neu");
  }
}

BOOST_AUTO_TEST_CASE(a_device_that_fails_waits_on_disk_twice_as_long_each_time) {
  bob_writes("lunch?");
  for (auto expected : {10s, 20s, 40s, 80s, 160s, 300s, 300s}) {
    answer(push_outcome::later);
    auto waited = wait_for_job();
    BOOST_TEST((waited >= expected * (1 - limits::resend_jitter)
                && waited <= expected * (1 + limits::resend_jitter) + 1ms));
  }
  BOOST_TEST(slept >= 6u);
  answer(push_outcome::later, 900s);
  auto waited = wait_for_job();
  BOOST_TEST((waited >= 900s && waited <= 1080s));
  BOOST_TEST(answer().sounds);
  BOOST_TEST(inbox->timer() == 0);
}

BOOST_AUTO_TEST_CASE(a_withdrawal_names_the_highest_seq_that_was_shown_also_after_a_restart) {
  for (auto words : {"one", "two"}) {
    bob_writes(words);
    answer();
  }
  asks(laptop, wire::read{{club, 2}});
  BOOST_TEST(answer(push_outcome::later).seq == 2u);
  restart();
  wait_for_job();
  auto job = answer();
  BOOST_TEST((job.kind == push_kind::withdrawal && job.seq == 2u));
  bob_writes("three");
  answer();
  asks(laptop, wire::change_conversation{
                 .id = club, .what = wire::conversation_change::mute, .until = wire::for_ever});
  job = answer();
  BOOST_TEST((job.kind == push_kind::withdrawal && job.seq == 3u));
}

BOOST_AUTO_TEST_CASE(after_a_failure_of_apple_only_that_notification_waits_15_minutes) {
  join_rooms(2);
  bob_writes("lunch?");
  auto failed_at = now.steady;
  answer(push_outcome::later, limits::apns_retry_after);
  auto other = bob_writes_in(0);
  BOOST_TEST((wait_for_job() <= 2 * limits::push_retry_after));
  BOOST_TEST((answer().conversation == other));
  restart();
  other = bob_writes_in(1);
  BOOST_TEST((answer().conversation == other));
  wait_for_job();
  BOOST_TEST((now.steady >= failed_at + 15min && now.steady <= failed_at + 18min));
  BOOST_TEST((answer(push_outcome::later, limits::apns_retry_after).conversation == club));
  bob_writes("dinner?");
  BOOST_TEST((wait_for_job() <= 2 * limits::push_retry_after));
  BOOST_TEST(answer().seq == 2u);
}

BOOST_AUTO_TEST_CASE(retries_spread_out_behind_retry_after) {
  bob_writes("lunch?");
  std::set<std::chrono::microseconds> waits;
  for (int i = 0; i < 10; ++i) {
    answer(push_outcome::later, 60s);
    waits.insert(wait_for_job());
  }
  BOOST_TEST((*waits.begin() >= 60s && *waits.rbegin() <= 72s && waits.size() > 1));
}

BOOST_AUTO_TEST_CASE(fcm_gets_twenty_notifications_and_then_each_other_one_after_three_minutes) {
  constexpr uint64_t rooms = limits::fcm_collapsible_burst + 4;
  join_rooms(rooms);
  asks(phone, wire::set_push{"android", "a"});
  std::set<conversation_id> notified;
  for (uint64_t room = 0; room < rooms; ++room) {
    bob_writes_in(room);
    if (!jobs.empty())
      notified.insert(answer().conversation);
  }
  BOOST_TEST(notified.size() == limits::fcm_collapsible_burst);
  while (notified.size() < rooms) {
    BOOST_TEST((wait_for_job() == limits::fcm_collapsible_every));
    auto job = answer();
    BOOST_REQUIRE((job.sounds && notified.insert(job.conversation).second));
  }
}

BOOST_AUTO_TEST_CASE(the_pace_of_fcm_holds_back_no_data_message_and_outlasts_pauses) {
  asks(phone, wire::set_push{"android", "a"});
  for (bob_writes("words"); !jobs.empty(); bob_writes("words")) {
    BOOST_REQUIRE(head < uint64_t{2} * limits::fcm_collapsible_burst);
    answer();
    pass(30s);
    step(inbox_event{tick{}});
    BOOST_TEST(inbox->idle(now));
    restart();
  }
  BOOST_TEST(head == 24u); // Three places have come back meanwhile.
  asks(laptop, wire::read{{club, head}});
  BOOST_TEST((answer().kind == push_kind::withdrawal));
  bob_writes("offer", {.alert = wire::alert::ring});
  BOOST_TEST((answer().kind == push_kind::ring));
  bob_writes("held back");
  BOOST_TEST(jobs.empty());
  asks(phone, wire::set_push{.app = "android", .token = "a", .data_only = true});
  BOOST_TEST(answer().seq == head);
}

BOOST_AUTO_TEST_CASE(a_notification_is_given_up_after_a_day) {
  bob_writes("lunch?");
  auto began = now.steady;
  for (; !jobs.empty() && now.steady < began + 48h; wait_for_job(10min))
    answer(push_outcome::later);
  BOOST_TEST((now.steady > began + 23h && now.steady < began + 25h && rows_of('T') == 0u));
}

BOOST_AUTO_TEST_CASE(a_device_has_one_request_under_way_and_twenty_in_a_minute) {
  bob_writes("one");
  bob_writes("two");
  BOOST_TEST(answer().seq == 1u);
  BOOST_TEST(answer().seq == 2u);
  while (head < limits::pushes_per_minute) {
    bob_writes("more");
    answer();
  }
  bob_writes("too much");
  BOOST_TEST((wait_for_job() == 3s));
}

BOOST_AUTO_TEST_CASE(a_token_that_is_gone_is_deleted_unless_it_was_set_again) {
  bob_writes("one");
  asks(phone, wire::set_push{"ios", "0a1b"});
  answer(push_outcome::gone);
  claims.clear();
  answer(push_outcome::refused);
  BOOST_TEST((claims.empty() && jobs.empty()));
  bob_writes("two");
  answer(push_outcome::gone);
  BOOST_TEST((claims.at(0).what == record::token_claim::verb::release));
  BOOST_TEST(rows_of('J') + rows_of('T') == 0u);
}

BOOST_AUTO_TEST_CASE(a_revocation_takes_the_token_and_what_waits_for_it) {
  bob_writes("one");
  answer(push_outcome::later);
  asks(laptop, wire::revoke{{phone.value}});
  BOOST_TEST(rows_of('Q') + rows_of('J') + rows_of('Y') + rows_of('T') == 0u);
  BOOST_TEST((claims.back().what == record::token_claim::verb::release && jobs.empty()));
}

BOOST_AUTO_TEST_CASE(a_ring_goes_to_the_voip_token_at_once_though_it_is_read) {
  asks(phone, wire::set_push{.app = "ios", .token = "ff", .voip = true});
  bob_writes("words");
  BOOST_TEST(answer(push_outcome::later).to.address == "0a1b");
  bob_writes("offer", {.alert = wire::alert::ring});
  asks(laptop, wire::read{{club, head}});
  auto job = answer();
  BOOST_TEST((job.kind == push_kind::ring && job.to.voip && job.text == "Bob B.: Incoming call"));
  BOOST_TEST(job.expires == now.wall + 45'000'000);
  BOOST_TEST((answer().kind == push_kind::badge));
  BOOST_TEST((wait_for_job() == limits::ring_for));
  BOOST_TEST((answer().kind == push_kind::withdrawal));
}

BOOST_AUTO_TEST_CASE(in_a_crowded_room_only_mentions_count_and_they_sound_twice_a_minute) {
  bob_writes("words", {}, true);
  BOOST_TEST(jobs.empty());
  for (auto [later, sounds] : {std::pair{0s, true}, {29s, false}, {1s, true}}) {
    pass(later);
    bob_writes("you", {.mentions = {"ada"}}, true);
    auto job = answer();
    BOOST_TEST((job.kind == push_kind::mention && job.sounds == sounds && job.badge == head - 1));
  }
}

BOOST_AUTO_TEST_CASE(an_inbox_that_only_a_fan_out_wakes_does_not_wait_for_further_events) {
  put(keys::mention(club, {}, 1), record::encode(record::mention{user_of("bob")}));
  put(
    keys::message(club, 1),
    wire::encode_answer(
      0, wire::message{
           club, 1, 1, now.wall, user_of("bob"), "bob", {}, 1, wire::content{{}, "closed today"}}));
  inbox = std::make_unique<core::inbox>(ada, writer_id{99}, 1);
  inbox->follow(settings);
  actions loading;
  inbox->start(now, loading);
  step(inbox_event{
    missed_messages{club, 1, {.seq = 1, .due = now.wall, .crowded = true, .fan_out = true}}});
  carry(std::move(loading));
  BOOST_TEST(!inbox->idle(now));
  auto job = answer();
  BOOST_TEST((job.kind == push_kind::mention && job.badge == 1u && inbox->is_unused()));
  pass(3s); // The device's own rate is in memory.
  step(inbox_event{tick{}});
  BOOST_TEST(inbox->idle(now));
}

BOOST_AUTO_TEST_CASE(a_recalled_mention_is_replaced_even_by_one_that_is_days_old) {
  bob_writes("old", {.mentions = {"ada"}}, true);
  answer();
  while (head < 40)
    bob_writes("chatter", {}, true);
  bob_writes("wrong", {.mentions = {"ada"}}, true);
  answer();
  pass(48h);
  put(keys::mention(club, ada, head), {});
  put(keys::message(club, head),
      wire::encode_answer(
        0, wire::message{
             club, head, head, now.wall, user_of("bob"), "bob", {}, head, wire::tombstone{}}));
  step(inbox_event{missed_messages{club, 99, {.due = now.wall, .crowded = true}}});
  auto job = answer();
  BOOST_TEST((job.seq == 1u && job.badge == 1u && !job.sounds));
}

BOOST_AUTO_TEST_CASE(quiet_hours_take_the_sound_and_postpone_nothing) {
  BOOST_TEST(asks(laptop, wire::quiet_hours{"22:00", "23:00", "UTC"}) == ec::none);
  restart();
  bob_writes("late");
  BOOST_TEST(!answer().sounds);
  pass(1h);
  bob_writes("later");
  BOOST_TEST(answer().sounds);
}

BOOST_AUTO_TEST_CASE(in_quiet_hours_a_ring_is_a_silent_alert_and_no_voip_push) {
  asks(phone, wire::set_push{.app = "ios", .token = "ff", .voip = true});
  asks(laptop, wire::quiet_hours{"22:00", "23:00", "UTC"});
  bob_writes("offer", {.alert = wire::alert::ring});
  auto job = answer();
  BOOST_TEST((job.kind == push_kind::ring && !job.to.voip && !job.sounds));
}

BOOST_AUTO_TEST_CASE(a_first_token_counts_what_is_unread_and_notifies_nothing) {
  asks(phone, wire::set_push{});
  bob_writes("one");
  bob_writes("two");
  pass(1s);
  asks(laptop, wire::set_push{"ios", "cc"});
  BOOST_TEST((jobs.empty() && confirmed == 2u));
  bob_writes("three");
  BOOST_TEST(answer().badge == 3u);
}

BOOST_AUTO_TEST_CASE(nothing_is_sent_while_the_disk_is_full) {
  bob_writes("one");
  answer(push_outcome::later, 1s);
  inbox->follow_disk(true);
  bob_writes("two");
  wait_for_job(1min);
  BOOST_TEST((jobs.empty() && confirmed == 1u));
  inbox->follow_disk(false);
  BOOST_TEST((wait_for_job() <= limits::push_retry_after));
}

BOOST_AUTO_TEST_CASE(wrong_tokens_and_an_eleventh_one_in_an_hour_are_refused) {
  auto point = to_base64(std::string(1, 4) + std::string(64, 'a'));
  auto secret = to_base64(std::string(16, 'a'));
  auto at = [&](std::string_view url) {
    return wire::set_push{.app = "web", .subscription = {url, {point, secret}}};
  };
  for (auto& wrong : {wire::set_push{"other", "0a"},
                      {"", "0a"},
                      {"ios"},
                      {"ios", "<0a 1b>"},
                      {"ios", "0a", "a fid"},
                      {"web", "0a"},
                      {"android", "ExponentPushToken[abc]"},
                      {"android", "ExpoPushToken[abc]"},
                      at("http://fcm.googleapis.com/a"),
                      at("https://example.org/a"),
                      at("https://fcm.googleapis.com.example.org/a"),
                      at("https://notfcm.googleapis.com/a"),
                      at("https://fcm.googleapis.com:8/a"),
                      at("https://example.org\\@fcm.googleapis.com/a")})
    BOOST_TEST(asks(laptop, wrong) == ec::malformed, wrong.token << wrong.subscription.endpoint);
  BOOST_TEST(asks(laptop, wire::set_push{"ios", std::string(limits::push_token_bytes + 2, 'a')})
             == ec::too_large);
  for (size_t i = 0; i < limits::push_registrations_per_hour; ++i)
    BOOST_TEST(asks(laptop, at("https://web.push.apple.com/" + std::to_string(i))) == ec::none);
  BOOST_TEST(asks(laptop, at("https://web.push.apple.com/9")) == ec::none);
  BOOST_TEST(asks(phone, at("https://jmt17.google.com/fcm/send/a")) == ec::none);
  BOOST_TEST(asks(laptop, at("https://web.push.apple.com/new")) == ec::too_many);
}

BOOST_AUTO_TEST_CASE(an_operator_is_told_which_rule_holds_a_message_back) {
  auto reason = [this] {
    step(inbox_event{command{1, test_push{club}}});
    return std::get<std::string>(outcomes.back().facts.at(2).value);
  };
  bob_writes("words");
  BOOST_TEST(reason() == "");
  bob_writes("words", {.alert = wire::alert::none});
  BOOST_TEST(reason() == "its 'alert' is none");
  asks(laptop, wire::change_conversation{
                 .id = club, .what = wire::conversation_change::mute, .until = wire::for_ever});
  BOOST_TEST(reason() == "the user has muted the conversation");
}

BOOST_AUTO_TEST_CASE(a_push_never_has_a_badge_that_the_list_has_left_behind) {
  bob_writes("one");
  bob_writes("two"); // Its push waits for the provider's answer to the first.
  holds_other_shards = true;
  BOOST_TEST(asks(laptop, wire::read{{club, 1}}) == ec::none);
  holds_other_shards = false; // Only the review after the read waits.
  answer();
  wait_for_job(10s);
  BOOST_TEST(jobs.empty());
  for (auto& found : std::exchange(held_rows, {}))
    step(found);
  wait_for_job();
  BOOST_TEST(answer().badge == 1u);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
