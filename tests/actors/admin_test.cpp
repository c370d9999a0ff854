#include "schema/limits/operators.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/admin_fixture.hpp"

using namespace parley;

BOOST_FIXTURE_TEST_SUITE(admin_suite, endpoint_fixture)

BOOST_AUTO_TEST_CASE(lets_in_who_knows_the_key) {
  auto hdl = knock();
  ask(hdl, 7, admin::hello{admin::protocol_version, "a test", endpoint->keys().full});
  reply<admin::welcome>(hdl, 7, [](auto& x) { BOOST_TEST(x.agent == "parleyd"); });
  BOOST_TEST(endpoint->connections == 1u);
}

BOOST_AUTO_TEST_CASE(who_has_the_key_of_viewers_may_look_and_change_nothing) {
  import("ada");
  auto hdl = knock();
  ask(hdl, 1, admin::hello{admin::protocol_version, "a test", endpoint->keys().viewer});
  heard(hdl);
  look_at(hdl, std::string{"ada"}, [](auto&) {});
  ask(hdl, 3, admin::start_drain{});
  BOOST_TEST((refusal(hdl, 3) == ec::forbidden));
  BOOST_TEST(!dir->draining);
  ask(hdl, 4, admin::give_command{std::string{"ada"}, disconnect_devices{}});
  BOOST_TEST((refusal(hdl, 4) == ec::forbidden));
}

BOOST_AUTO_TEST_CASE(cases_and_erasing_wait_until_all_nodes_have_agreed_on_their_format) {
  auto hdl = enter();
  admin::give_command list{admin::every_shard{}, list_cases{}};
  dir->agreed_format = record::format_with_safety - 1;
  ask(hdl, 2, list);
  BOOST_TEST((refusal(hdl, 2) == ec::retry));
  dir->possible_format = record::format_with_safety - 1;
  ask(hdl, 3, admin::ask_erasure{});
  BOOST_TEST((refusal(hdl, 3) == ec::unsupported));
  dir->agreed_format = record::format_with_safety;
  ask(hdl, 4, list);
  reply<facts>(hdl, 4, [](auto& x) { BOOST_TEST(in(x, "cases").facts.empty()); });
}

BOOST_AUTO_TEST_CASE(a_command_for_another_kind_of_addressee_is_refused) {
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{admin::every_shard{}, close_for_good{}});
  BOOST_TEST((refusal(hdl, 2) == ec::malformed));
  ask(hdl, 3, admin::give_command{admin::the_journal{}, erase_user{}});
  BOOST_TEST((refusal(hdl, 3) == ec::malformed));
}

BOOST_AUTO_TEST_CASE(refuses_a_wrong_key_late_and_closes) {
  auto hdl = knock();
  ask(hdl, 7, admin::hello{admin::protocol_version, "a test", make_token()});
  ask(hdl, 8, admin::ask_status{});
  pass(limits::admin_refusal_after - std::chrono::milliseconds{1});
  BOOST_TEST(heard(hdl).empty());
  pass(std::chrono::milliseconds{1});
  BOOST_TEST((refusal(hdl, 7) == ec::wrong_credentials));
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_CASE(who_hangs_up_after_a_wrong_key_keeps_its_place_as_long) {
  auto hdl = knock();
  ask(hdl, 7, admin::hello{admin::protocol_version, "a test", {}});
  caf::anon_send(last, caf::io::connection_closed_msg{hdl});
  run();
  BOOST_TEST(endpoint->connections == 1u);
  pass(limits::admin_refusal_after);
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_CASE(wants_a_hello_first) {
  auto hdl = knock();
  ask(hdl, 7, admin::start_drain{});
  BOOST_TEST((refusal(hdl, 7) == ec::hello_first));
  BOOST_TEST(!dir->draining);
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_CASE(refuses_another_version_and_long_words) {
  auto other = knock();
  ask(other, 7, admin::hello{wire::protocol_version, "a test", endpoint->keys().full});
  BOOST_TEST((refusal(other, 7) == ec::version));
  auto boaster = knock();
  std::string agent(limits::agent_bytes + 1, 'x');
  ask(boaster, 7, admin::hello{admin::protocol_version, agent, endpoint->keys().full});
  BOOST_TEST((refusal(boaster, 7) == ec::too_large));
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_CASE(closes_on_garbage_and_on_too_much) {
  auto noisy = knock();
  send_bytes(noisy, std::string(64, '\xff'));
  BOOST_TEST((refusal(noisy, 0) == ec::too_large)); // So many segments.
  auto broken = knock();
  auto bytes = std::string{admin::encode(admin::request{1, admin::hello{}}).bytes()};
  std::memset(bytes.data() + 8, 0xff, 8); // The root points anywhere.
  send_bytes(broken, bytes);
  BOOST_TEST((refusal(broken, 0) == ec::malformed));
  auto large = knock();
  std::string key(limits::admin_frame_bytes, 'x');
  ask(large, 1, admin::hello{admin::protocol_version, {}, key});
  BOOST_TEST((refusal(large, 0) == ec::too_large));
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_CASE(what_it_does_not_know_is_unsupported_and_it_stays) {
  auto hdl = enter();
  std::string newer{admin::encode(admin::request{9, admin::ask_status{}}).bytes()};
  newer[24] = 99;
  send_bytes(hdl, newer);
  BOOST_TEST((refusal(hdl, 9) == ec::unsupported));
  ask(hdl, 10, admin::ask_status{});
  reply<admin::node_status>(hdl, 10, [](auto&) {});
}

BOOST_AUTO_TEST_CASE(reports_every_shard_and_who_is_there) {
  auto ada = log_in("ada", import("ada"));
  import("bob");
  say(ada, 3, text("bob", 1, "hello"));
  auto room = shard_of(direct_conversation(user_of("ada"), user_of("bob"))).value;
  auto inbox = shard_of(user_of("ada")).value;
  size_t foreign = 0;
  while (foreign == room || foreign == inbox)
    ++foreign;
  auto orphan = foreign + 1;
  while (orphan == room || orphan == inbox)
    ++orphan;
  caf::anon_send(dir->shards[foreign], leads{node_id{2}, 9});
  caf::anon_send(dir->shards[orphan], leads{{}, 10});
  pass(std::chrono::seconds{3});
  auto hdl = enter();
  ask(hdl, 2, admin::ask_status{});
  reply<admin::node_status>(hdl, 2, [room, inbox, foreign, orphan](const admin::node_status& x) {
    BOOST_TEST(x.version == "1.2.3");
    BOOST_TEST(x.node.value == 1u);
    BOOST_TEST(x.starts == 1u);
    BOOST_TEST(x.uptime_ms == 3000u);
    BOOST_TEST(!x.draining);
    BOOST_TEST(x.connections == 1u); // Admins are no clients.
    BOOST_TEST(x.credit_requests == 0u);
    BOOST_TEST(x.credit_bytes == 0u);
    BOOST_TEST(!x.store.silent);
    BOOST_REQUIRE(x.shards.size() == shard_count);
    for (size_t i = 0; i < shard_count; ++i) {
      auto& shard = x.shards[i];
      BOOST_TEST(!shard.silent);
      BOOST_TEST(shard.leader.value == (i == foreign ? 2u : i == orphan ? 0u : 1u));
      BOOST_TEST(shard.epoch == (i == foreign ? 9u : i == orphan ? 10u : 1u));
      BOOST_TEST(shard.rooms == (i == room ? 1u : 0u));
    }
    BOOST_TEST(x.shards[inbox].inboxes == 1u);
  });
}

BOOST_AUTO_TEST_CASE(counts_what_is_unanswered) {
  auto ada = log_in("ada", import("ada"));
  auto bytes = wire::encode(wire::client_frame{3, text("ada", 1, "hello")});
  network.virtual_send(ada, {bytes.bytes().begin(), bytes.bytes().end()}); // And nobody runs.
  BOOST_TEST(dir->requests_unanswered.size() == 1u);
  run();
  BOOST_TEST(dir->requests_unanswered.size() == 0u);
  network.virtual_send(ada, {bytes.bytes().begin(), bytes.bytes().end()});
  std::string_view nonsense = "\xff\xff\xff\xff";
  network.virtual_send(ada, {nonsense.begin(), nonsense.end()}); // It is closed.
  BOOST_TEST(dir->requests_unanswered.size() == 0u);
}

BOOST_AUTO_TEST_CASE(a_shard_that_does_not_report_is_silent_and_holds_nobody_up) {
  caf::anon_send_exit(dir->shards[5], caf::exit_reason::kill);
  caf::anon_send_exit(dir->history[0], caf::exit_reason::kill);
  run();
  auto hdl = enter();
  ask(hdl, 2, admin::ask_status{});
  ask(hdl, 3, admin::start_drain{}); // Waits for its turn.
  BOOST_TEST(heard(hdl).empty());
  pass(limits::report_within);
  auto frames = heard(hdl);
  BOOST_REQUIRE_EQUAL(frames.size(), 2u);
  auto first = *admin::decode_reply(frames[0]);
  auto& x = std::get<admin::node_status>(first.body);
  BOOST_TEST(x.store.silent);
  for (size_t i = 0; i < shard_count; ++i)
    BOOST_TEST(x.shards[i].silent == (i == 5));
  BOOST_TEST(admin::decode_reply(frames[1])->number == 3u);
}

BOOST_AUTO_TEST_CASE(asking_while_it_answers_is_bounded) {
  caf::anon_send_exit(dir->shards[5], caf::exit_reason::kill);
  run();
  auto hdl = enter();
  ask(hdl, 2, admin::ask_status{});
  auto more = std::string{admin::encode(admin::request{3, admin::ask_status{}}).bytes()};
  std::string burst;
  while (burst.size() <= limits::admin_frame_bytes)
    burst += more;
  for (size_t at = 0; at < burst.size() && endpoint->connections > 0; at += 512)
    send_bytes(hdl, std::string_view{burst}.substr(at, 512));
  BOOST_TEST((refusal(hdl, 0) == ec::too_large));
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_CASE(two_admins_get_each_their_own_answers) {
  auto first = enter();
  auto second = enter();
  for (auto hdl : {first, second})
    network.virtual_send(hdl, [](const frame& x) {
      return caf::io::network::test_multiplexer::buffer_type{x.bytes().begin(), x.bytes().end()};
    }(admin::encode(admin::request{static_cast<uint64_t>(hdl.id()), admin::ask_status{}})));
  run();
  for (auto hdl : {first, second})
    reply<admin::node_status>(hdl, static_cast<uint64_t>(hdl.id()), [](const auto& x) {
      for (auto& shard : x.shards)
        BOOST_TEST(!shard.silent);
    });
}

BOOST_AUTO_TEST_CASE(a_drain_sends_clients_away_once_and_says_so) {
  auto ada = log_in("ada", import("ada"));
  auto hdl = enter();
  ask(hdl, 2, admin::start_drain{});
  reply<admin::draining>(hdl, 2, [](auto& x) {
    BOOST_TEST(x.connections == 1u);
    BOOST_TEST(!x.already);
  });
  auto frames = heard(ada);
  BOOST_REQUIRE_EQUAL(frames.size(), 1u);
  auto bye = *wire::decode_server(frames[0]);
  BOOST_TEST((std::get<wire::closing>(bye.body).why.code == ec::stopping));
  BOOST_TEST(dir->connections == 0u);
  ask(hdl, 3, admin::start_drain{});
  reply<admin::draining>(hdl, 3, [](auto& x) {
    BOOST_TEST(x.connections == 0u);
    BOOST_TEST(x.already);
  });
  ask(hdl, 4, admin::ask_status{});
  reply<admin::node_status>(hdl, 4, [](auto& x) { BOOST_TEST(x.draining); });
}

BOOST_AUTO_TEST_CASE(who_was_accepted_just_before_a_drain_is_sent_away_too) {
  auto hdl = enter();
  ask(hdl, 2, admin::start_drain{});
  auto late = connect();
  auto frames = heard(late);
  BOOST_REQUIRE_EQUAL(frames.size(), 1u);
  BOOST_TEST(dir->connections == 0u);
}

BOOST_AUTO_TEST_CASE(closes_who_says_nothing_and_who_fell_silent) {
  auto mute = knock();
  pass(limits::login_within);
  BOOST_TEST((refusal(mute, 0) == ec::idle));
  auto hdl = enter();
  pass(limits::dead_after - std::chrono::seconds{1});
  BOOST_TEST(endpoint->connections == 1u);
  pass(limits::login_within + std::chrono::seconds{1});
  BOOST_TEST((refusal(hdl, 0) == ec::idle));
  BOOST_TEST(endpoint->connections == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
