#include "actors/core/session/session.hpp"

#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/growing.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/core/session/session_notes.hpp"
#include "tests/support/callers.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(session_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

struct session_machine_fixture {
  core::session_commons node;
  core::address_limits addresses;
  testing::session_notes host;
  core::session session{node, host, {7}, addresses.come("192.0.2.7", 1h)};

  void say(uint64_t number, wire::client_body body) {
    session.receive(wire::encode(wire::client_frame{number, std::move(body)}).bytes());
  }

  /// What was written since the last call.
  std::vector<frame> heard() {
    frame_decoder input{limits::frame_bytes};
    input.feed(std::exchange(host.written, {}));
    std::vector<frame> result;
    while (auto bytes = input.next())
      result.push_back(std::move(*bytes));
    return result;
  }

  template <class Body>
  bool hears() {
    auto frames = heard();
    return frames.size() == 1
           && std::holds_alternative<Body>(wire::decode_server(frames[0].bytes())->body);
  }

  /// Returns the code of the one refusal that was written.
  ec refusal() {
    auto frames = heard();
    return std::get<wire::error>(wire::decode_server(frames.at(0).bytes())->body).code;
  }

  void deliver(parcel x) {
    if (!session.take(x))
      session.deliver(x);
  }

  void log_in_as_backend() {
    node.agreed_format = record::format_version;
    say(1, wire::hello{});
    say(2, wire::login{"shop", {}, "key", {}});
    deliver({{7},
             {{2, wire::encode_answer(2, wire::session{})}},
             parley::testing::logged_in(origin{{7},
                                               user_of("shop"),
                                               {1},
                                               record::role::service,
                                               "shop",
                                               true,
                                               scope::users | scope::read})});
    heard();
    host.out = {};
  }

  void log_in() {
    say(1, wire::hello{});
    say(2, wire::login{"ada", {}, "token", {}});
    auto ada =
      parley::testing::logged_in(origin{{7}, user_of("ada"), {1}, record::role::person, "ada"});
    parcel answer{{7}, {}, ada, ec::none};
    answer.frames.push_back({2, wire::encode_answer(2, wire::session{})});
    BOOST_TEST(!session.take(answer)); // More than a write follows from it.
    session.deliver(answer);
    heard();
  }
};

/// A backend whose key the inbox has confirmed at `confirmed`.
struct verified_key_fixture : session_machine_fixture {
  const testing::session_notes::time confirmed = host.clock;
  uint64_t last = 1;

  verified_key_fixture() {
    node.agreed_format = record::format_version;
    host.is_http = true;
    say(last, wire::hello{});
    ask_at(0s);
    confirm(record::role::service);
  }

  void ask_at(testing::session_notes::time age) {
    heard();
    host.out = {};
    host.clock = confirmed + age;
    say(++last, wire::quiet_login{{"shop", {}, "key", {}}});
  }

  void confirm(record::role role) {
    BOOST_REQUIRE(host.out.inboxes.size() == 1u);
    deliver({{7},
             {{last, wire::encode_answer(last, wire::session{})}},
             parley::testing::logged_in(
               origin{{7}, user_of("shop"), {1}, role, "shop", true, scope::users})});
    BOOST_TEST(hears<wire::session>());
  }

  void answer_with(ec code) {
    BOOST_REQUIRE(host.out.inboxes.size() == 1u);
    deliver({{7}, {{last, wire::encode_answer(last, wire::make_error(code))}}, {}});
  }
};

/// A node whose shards have stopped answering the requests of other connections.
struct overloaded_fixture : session_machine_fixture {
  static constexpr int queued = 1000;

  template <class Change>
  void for_all_queued(Change change) {
    for (uint8_t shard = 0; shard < shard_count; ++shard)
      for (auto i = 0; i < queued; ++i)
        (node.admission.*change)({{shard}});
  }

  void fall_behind() {
    for_all_queued(&core::admission_control::add);
    node.admission.update(host.clock);
    host.clock += 2s;
    host.out = {};
  }

  void send(uint64_t number) {
    wire::send what;
    what.user = "bob";
    what.counter = number;
    what.content.body = "tea?";
    say(number, what);
  }

  std::chrono::milliseconds pause() {
    auto frames = heard();
    auto error = std::get<wire::error>(wire::decode_server(frames.at(0).bytes())->body);
    BOOST_TEST((error.code == ec::overloaded && error.retryable));
    return std::chrono::milliseconds{error.retry_after_ms};
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(overload, overloaded_fixture)

BOOST_AUTO_TEST_CASE(no_send_overtakes_a_refused_one_when_the_queue_drains) {
  log_in();
  fall_behind();
  send(10);
  auto first = pause();
  BOOST_TEST((first >= 1s && first <= 2s));
  for_all_queued(&core::admission_control::remove);
  host.clock += 400ms;
  send(11);
  BOOST_TEST((pause() == first - 400ms));
  BOOST_TEST(host.out.rooms.empty());
  host.clock += first - 400ms;
  send(12);
  BOOST_TEST(host.out.rooms.size() == 1u);
  BOOST_TEST(node.admission.refused() == 2u);
}

BOOST_AUTO_TEST_CASE(a_flood_of_refusals_lengthens_only_the_pauses_of_bursts) {
  log_in();
  fall_behind();
  for (auto i = 0; i < 100'000; ++i)
    node.admission.count_refusal();
  host.clock += 999us - host.clock % 1ms; // The longest jitter.
  send(10);
  BOOST_TEST((pause() <= 2s));
  std::chrono::milliseconds longest{};
  for (uint64_t i = 11; i < 100; ++i) {
    send(i);
    longest = pause();
  }
  BOOST_TEST((longest == 30s));
  host.clock += 10s;
  send(100);
  BOOST_TEST((pause() == 20s));
}

BOOST_AUTO_TEST_CASE(logins_pings_acknowledgements_and_logouts_are_never_refused) {
  fall_behind();
  log_in();
  send(10);
  pause();
  host.out = {};
  say(11, wire::ping{});
  BOOST_TEST(hears<wire::pong>());
  say(0, wire::ack{{{direct_conversation(user_of("ada"), user_of("bob")), 1}}});
  say(12, wire::logout{});
  BOOST_TEST(heard().empty());
  BOOST_TEST(host.out.inboxes.size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_lock_is_accepted_when_other_changes_of_a_user_are_not) {
  log_in_as_backend();
  fall_behind();
  say(10, wire::put_user{.name = "ada", .changes = {.confined = true}, .confined = true});
  pause();
  say(11, wire::put_user{.name = "ada", .locked = true, .changes = {.locked = true}});
  BOOST_TEST(heard().empty());
  BOOST_TEST(host.out.inboxes.size() == 1u);
}

BOOST_AUTO_TEST_CASE(an_http_request_that_has_begun_is_finished) {
  host.is_http = true;
  log_in();
  send(10);
  fall_behind();
  send(11);
  BOOST_TEST(heard().empty());
  BOOST_TEST(host.out.rooms.size() == 1u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(verified_keys, verified_key_fixture)

BOOST_AUTO_TEST_CASE(a_key_outlasts_a_new_leader_a_refusal_to_wait_and_a_shard_without_leader) {
  ask_at(6s);
  session.step(unsure{UINT64_MAX, {}});
  BOOST_TEST(hears<wire::session>());
  ask_at(7s);
  answer_with(ec::retry);
  BOOST_TEST(hears<wire::session>());
  host.is_led = false;
  ask_at(9999ms);
  BOOST_TEST(hears<wire::session>());
  BOOST_TEST(session.who().name == "shop");
}

BOOST_AUTO_TEST_CASE(a_key_ends_ten_seconds_after_its_last_confirmation) {
  ask_at(9s);
  host.clock = confirmed + 10s;
  answer_with(ec::retry);
  BOOST_TEST((refusal() == ec::retry));
  host.is_led = false;
  ask_at(10s);
  answer_with(ec::retry);
  BOOST_TEST((refusal() == ec::retry));
}

BOOST_AUTO_TEST_CASE(a_delayed_confirmation_counts_from_its_request) {
  ask_at(20s);
  host.clock += 8s;
  confirm(record::role::service);
  ask_at(30s);
  answer_with(ec::retry);
  BOOST_TEST((refusal() == ec::retry));
}

BOOST_AUTO_TEST_CASE(an_election_does_not_revive_a_refused_key) {
  ask_at(6s);
  answer_with(ec::wrong_credentials);
  BOOST_TEST((refusal() == ec::wrong_credentials));
  ask_at(7s);
  answer_with(ec::retry);
  BOOST_TEST((refusal() == ec::retry));
}

BOOST_AUTO_TEST_CASE(sockets_and_people_need_a_confirmation) {
  host.is_http = false;
  ask_at(6s);
  answer_with(ec::retry);
  BOOST_TEST((refusal() == ec::retry));
  host.is_http = true;
  ask_at(20s);
  confirm(record::role::person);
  ask_at(26s);
  answer_with(ec::retry);
  BOOST_TEST((refusal() == ec::retry));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(claims, session_machine_fixture)

BOOST_AUTO_TEST_CASE(a_hello_is_welcomed_and_a_login_goes_to_the_inbox) {
  say(1, wire::hello{});
  BOOST_TEST(hears<wire::welcome>());
  say(2, wire::login{"Ada", {}, "token", {}});
  BOOST_REQUIRE(host.out.inboxes.size() == 1u);
  BOOST_TEST((host.out.inboxes[0].to == user_of("ada")));
}

BOOST_AUTO_TEST_CASE(a_welcome_names_what_all_nodes_have_agreed_on) {
  auto is_named = [](std::string_view feature, uint16_t agreed) {
    session_machine_fixture x;
    x.node.agreed_format = agreed;
    x.say(1, wire::hello{});
    auto frames = x.heard();
    auto said = std::get<wire::welcome>(wire::decode_server(frames.at(0).bytes())->body);
    return std::ranges::count(said.features, feature) == 1;
  };
  BOOST_TEST(is_named(wire::feature_files, record::format_released));
  for (auto feature : {wire::feature_safety, wire::feature_growing, wire::feature_apps}) {
    BOOST_TEST(!is_named(feature, record::format_released));
    BOOST_TEST(is_named(feature, record::format_version));
  }
}

BOOST_AUTO_TEST_CASE(new_fields_of_old_requests_wait_for_all_nodes) {
  node.agreed_format = node.possible_format = record::format_with_apps - 1;
  log_in();
  say(3, wire::create_room{.title = "tea", .members{}, .history = wire::history_access::shared});
  BOOST_TEST((refusal() == ec::unsupported));
  say(4, wire::create_room{.title = "tea", .members{}});
  BOOST_TEST(host.out.rooms.size() == 1u);
}

BOOST_AUTO_TEST_CASE(the_first_request_with_an_apps_id_waits_for_the_secret) {
  log_in_as_backend();
  say(3, wire::put_user{{}, "auth0|7"});
  BOOST_TEST((host.out.inboxes.at(0).to == nobody_in({0})));
  deliver({.to{7}, .frames{}, .login{}, .id_secret = "secret"});
  say(4, wire::put_user{{}, "auth0|8"});
  BOOST_TEST((host.out.inboxes.at(1).to == user_of(derived_name("secret", "auth0|7"))));
  BOOST_TEST((host.out.inboxes.at(2).to == user_of(derived_name("secret", "auth0|8"))));
  BOOST_TEST(heard().empty());
}

BOOST_AUTO_TEST_CASE(a_request_that_was_given_up_does_not_go_on_when_the_secret_comes) {
  log_in_as_backend();
  say(3, wire::put_user{{}, "auth0|7"});
  host.clock += limits::answer_within + 1s;
  session.step(tick{});
  BOOST_TEST(session.credit().empty());
  host.out = {};
  deliver({.to{7}, .frames{}, .login{}, .id_secret = "secret"});
  BOOST_TEST(host.out.inboxes.empty());
}

BOOST_AUTO_TEST_CASE(a_read_that_cannot_be_logged_is_overloaded) {
  log_in_as_backend();
  node.logged_reads.write = [](const core::read_line&) { return false; };
  say(3, wire::read_history{{9, 9}});
  BOOST_TEST((refusal() == ec::overloaded));
  BOOST_TEST(host.out.rooms.empty());
}

BOOST_AUTO_TEST_CASE(a_login_waits_for_its_turn) {
  host.logins_full = true;
  say(1, wire::hello{});
  say(2, wire::login{"ada", {}, "token", {}});
  BOOST_TEST(host.out.inboxes.empty());
  host.logins_full = false;
  BOOST_TEST(session.log_in_now());
  BOOST_TEST(host.out.inboxes.size() == 1u);
}

BOOST_AUTO_TEST_CASE(rooms_are_told_of_a_bounded_number_of_messages_that_a_connection_leaves) {
  node.agreed_format = record::format_version;
  log_in();
  auto grow = [this](uint64_t counter, wire::grow_step step) {
    say(3, wire::grow{{9, 9}, {}, counter, step, 0, {{}, "a"}});
    parcel answer{{7}, {{3, wire::encode_answer(3, wire::grown{1})}}, {}, ec::none};
    BOOST_REQUIRE(session.take(answer));
    return hears<wire::grown>();
  };
  for (uint64_t i = 1; i <= limits::growing_per_connection; ++i)
    BOOST_REQUIRE(grow(i, wire::grow_step::piece));
  BOOST_TEST(!grow(1000, wire::grow_step::piece));
  BOOST_TEST(grow(1, wire::grow_step::piece));
  BOOST_TEST(grow(1, wire::grow_step::end));
  host.out = {};
  session.closed();
  BOOST_REQUIRE(host.out.rooms.size() == limits::growing_per_connection - 1);
  BOOST_TEST(!is_abandoned(host.out.rooms[0].what));
}

BOOST_AUTO_TEST_CASE(a_client_that_does_not_read_loses_pieces) {
  log_in();
  auto push = [this] {
    actions out;
    out.push_live({7}, wire::encode_answer(0, wire::piece{}));
    BOOST_REQUIRE(session.take(out.parcels[0]));
    return heard().size();
  };
  host.left_unread = limits::live_queue_bytes + 1;
  BOOST_TEST(push() == 0u);
  host.left_unread = 0;
  BOOST_TEST(push() == 1u);
}

BOOST_AUTO_TEST_CASE(requests_go_where_the_table_says) {
  log_in();
  host.out = {};
  conversation_id room{9, 9};
  say(3, wire::read_history{room, 1, 0, 0});
  say(4, wire::list_conversations{});
  BOOST_REQUIRE(host.out.rooms.size() == 1u);
  BOOST_TEST((host.out.rooms[0].to == room));
  BOOST_REQUIRE(host.out.inboxes.size() == 1u);
  BOOST_TEST((host.out.inboxes[0].to == user_of("ada")));
}

BOOST_AUTO_TEST_CASE(one_who_is_silent_is_asked_and_then_let_go) {
  log_in();
  host.clock += limits::ping_after + 1s;
  session.step(tick{});
  BOOST_TEST(hears<wire::ping>());
  BOOST_TEST(!host.closed);
  host.clock += limits::dead_after;
  session.step(tick{});
  BOOST_TEST(host.closed);
}

BOOST_AUTO_TEST_CASE(who_reads_nothing_is_not_read_either) {
  log_in();
  host.left_unread = limits::unread_bytes + 1;
  say(3, wire::list_conversations{});
  BOOST_TEST(!host.reads);
  host.left_unread = 0;
  session.step(tick{});
  BOOST_TEST(host.reads);
}

BOOST_AUTO_TEST_CASE(a_request_whose_answer_was_lost_is_refused_for_now) {
  log_in();
  conversation_id room{9, 9};
  say(3, wire::read_history{room, 1, 0, 0});
  session.step(unsure{uint64_t{1} << shard_of(room).value, {}});
  BOOST_TEST(hears<wire::error>());
}

BOOST_AUTO_TEST_CASE(garbage_ends_the_connection) {
  session.receive(std::string(64, '\xff'));
  auto frames = heard();
  BOOST_REQUIRE(frames.size() == 1u);
  auto said = wire::decode_server(frames[0].bytes());
  auto closing = std::get_if<wire::closing>(&said->body);
  BOOST_REQUIRE(closing != nullptr);
  BOOST_TEST(host.closed);
  BOOST_TEST((host.closed_for == closing->why.code));
}

BOOST_AUTO_TEST_CASE(who_reads_nothing_while_logging_in_is_not_read_either) {
  say(1, wire::hello{});
  say(2, wire::login{"ada", {}, "token", {}});
  host.left_unread = limits::anonymous_unread_bytes + 1;
  session.receive({}); // A ping of a WebSocket, say.
  BOOST_TEST(!host.reads);
}

BOOST_AUTO_TEST_CASE(its_inbox_is_told_when_the_connection_is_gone) {
  log_in();
  host.out = {};
  session.closed();
  BOOST_REQUIRE(host.out.inboxes.size() == 1u);
  BOOST_TEST(std::holds_alternative<detach>(host.out.inboxes[0].what));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
