#include "schema/limits/operators.hpp"
#include "tests/actors/admin_fixture.hpp"
#include "tests/support/spawn_lambda.hpp"

using namespace parley;

BOOST_FIXTURE_TEST_SUITE(admin_requests_test, endpoint_fixture)

// -- looking ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(lists_who_is_at_work_the_busiest_first) {
  auto ada = log_in("ada", import("ada"));
  import("bob");
  auto hdl = enter();
  ask(hdl, 2, admin::list_workers{{}, {}, admin::worker_order::rate, 5, 1000});
  for (uint64_t i = 1; i <= 50; ++i)
    say(ada, 2 + i, text("bob", i, "hello"));
  pass(std::chrono::seconds{1});
  reply<facts>(hdl, 2, [](const facts& x) {
    auto& kinds = in(x, "kinds").facts;
    BOOST_TEST(std::get<int64_t>(in(kinds, "session").value) == 1);
    BOOST_TEST(std::get<int64_t>(in(kinds, "shard").value) == int64_t{shard_count});
    auto& actors = in(x, "actors");
    BOOST_TEST(std::get<fact::list>(actors.value).count > 60u);
    BOOST_REQUIRE(actors.facts.size() == 5u);
    auto rate = [](const fact& y) { return std::get<double>(in(y.facts, "rate").value); };
    BOOST_TEST(rate(actors.facts.front()) >= 50);
    BOOST_TEST(rate(actors.facts.front()) >= rate(actors.facts.back()));
  });
}

BOOST_AUTO_TEST_CASE(finds_the_actors_of_a_user_by_name) {
  log_in("ada", import("ada"));
  log_in("bob", import("bob"));
  auto hdl = enter();
  ask(hdl, 2, admin::list_workers{{}, "ada", admin::worker_order::age, 5, 0});
  pass(std::chrono::seconds{1});
  reply<facts>(hdl, 2, [](const facts& x) {
    BOOST_TEST(in(x, "actors").facts.size() == 2u); // Session and inbox.
  });
}

BOOST_AUTO_TEST_CASE(says_what_each_of_them_knows) {
  auto ada = log_in("ada", import("ada"));
  auto bob = log_in("bob", import("bob"));
  say(ada, 3, text("bob", 1, "hello"));
  heard(bob);
  auto hdl = enter();
  auto chat = direct_conversation(user_of("ada"), user_of("bob"));
  look_at(hdl, std::string{"bob"}, [](const facts& x) {
    BOOST_TEST(std::get<std::string>(in(x, "name").value) == "bob");
    auto& device = in(x, "devices").facts.front();
    BOOST_TEST(std::get<int64_t>(in(device.facts, "unacknowledged").value) == 1);
    BOOST_TEST(in(device.facts, "behind").facts.size() == 1u);
  });
  look_at(hdl, user_of("ada"),
          [](const facts& x) { BOOST_TEST(std::get<std::string>(in(x, "name").value) == "ada"); });
  look_at(hdl, chat, [](const facts& x) {
    BOOST_TEST(std::get<int64_t>(in(x, "head").value) == 1);
    BOOST_TEST(std::get<fact::list>(in(x, "online").value).count == 2u);
  });
  look_at(hdl, shard_of(chat),
          [](const facts& x) { BOOST_TEST(std::get<int64_t>(in(x, "rooms-awake").value) == 1); });
  look_at(hdl, admin::the_journal{}, [](const facts& x) {
    BOOST_TEST(std::get<std::string>(in(x, "last-write").value) == "none");
  });
  ask(hdl, 9, admin::give_command{node_id{7}, inspect_state{}});
  BOOST_TEST((refusal(hdl, 9) == ec::unknown_user));
  ask(hdl, 10, admin::give_command{session_id{1}, inspect_state{}});
  BOOST_TEST((refusal(hdl, 10) == ec::forbidden)); // Of another node.
  ask(hdl, 11, admin::give_command{std::string{"No Name"}, inspect_state{}});
  BOOST_TEST((refusal(hdl, 11) == ec::bad_name));
  ask(hdl, 12, admin::give_command{std::string{"nobody"}, inspect_state{}});
  BOOST_TEST((refusal(hdl, 12) == ec::unknown_user));
  ask(hdl, 13, admin::give_command{std::string{"nobody"}, disconnect_devices{}});
  BOOST_TEST((refusal(hdl, 13) == ec::unknown_user));
  ask(hdl, 14, admin::give_command{conversation_id{1, 2}, inspect_state{}});
  BOOST_TEST((refusal(hdl, 14) == ec::unknown_conversation));
}

BOOST_AUTO_TEST_CASE(who_is_stuck_is_seen_from_outside) {
  caf::anon_send_exit(dir->journal, caf::exit_reason::kill);
  run();
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{admin::the_journal{}, inspect_state{}});
  BOOST_TEST(heard(hdl).empty());
  pass(limits::report_within);
  reply<facts>(hdl, 2, [](const facts& x) {
    BOOST_TEST(!std::get<bool>(in(x, "answers").value));
    BOOST_TEST(std::get<int64_t>(in(x, "messages-waiting").value) >= 0);
  });
}

BOOST_AUTO_TEST_CASE(follows_a_message_from_socket_to_acknowledgement) {
  pass(std::chrono::seconds{1}); // Time 0 is none.
  auto ada = log_in("ada", import("ada"));
  auto bob = log_in("bob", import("bob"));
  auto chat = direct_conversation(user_of("ada"), user_of("bob"));
  say(ada, 3, text("bob", 1, "before"));
  auto hdl = enter();
  ask(hdl, 2, admin::follow{{std::string{"ada"}, 1, wall() + 60'000'000}});
  reply<facts>(hdl, 2, [](auto&) {});
  say(ada, 4, text("bob", 2, "followed"));
  ack(bob, chat, 2);
  say(bob, 5, wire::read{{chat, 2}});
  pass(std::chrono::seconds{1});
  ask(hdl, 3, admin::ask_way{chat, {2}});
  reply<facts>(hdl, 3, [](const facts& x) {
    BOOST_TEST(std::get<std::string>(in(x, "sender").value) == "ada");
    BOOST_TEST(std::get<fact::list>(in(x, "not-received-by").value).count == 0u);
    std::string way;
    for (auto& step : in(x, "way").facts)
      way += std::get<std::string>(step.value) + " ";
    BOOST_TEST(way == "received numbered durable pushed acknowledged read ");
  });
  ask(hdl, 4, admin::ask_way{chat, {0, device_of("ada"), 1}});
  reply<facts>(hdl, 4, [](const facts& x) { BOOST_TEST(in(x, "way").facts.empty()); });
  ask(hdl, 5, admin::ask_way{chat, {7}});
  BOOST_TEST((refusal(hdl, 5) == ec::unknown_message));
}

// -- changing -----------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(who_is_locked_is_sent_away_and_kept_out) {
  dir->agreed_format = record::format_version;
  auto token = import("ada");
  auto ada = log_in("ada", token);
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{std::string{"ada"}, lock_account{lock_account::for_good}});
  reply<facts>(hdl, 2, [](const facts& x) { BOOST_TEST(std::get<bool>(in(x, "locked").value)); });
  BOOST_TEST((closed(ada) == ec::locked));
  auto again = connect();
  say(again, 1, wire::hello{});
  say(again, 2, wire::login{"ada", {}, token, {}});
  BOOST_TEST((client_fixture::refusal(again) == ec::locked));
  ask(hdl, 3, admin::give_command{std::string{"ada"}, lock_account{}});
  reply<facts>(hdl, 3, [](auto&) {});
  say(again, 3, wire::login{"ada", {}, token, {}});
  BOOST_TEST((client_fixture::refusal(again) == ec::none));
  ask(hdl, 4, admin::give_command{std::string{"nobody"}, lock_account{}});
  BOOST_TEST((refusal(hdl, 4) == ec::unknown_user));
}

BOOST_AUTO_TEST_CASE(who_is_kicked_may_come_back) {
  auto token = import("ada");
  auto ada = log_in("ada", token);
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{std::string{"ada"}, disconnect_devices{}});
  reply<facts>(hdl, 2, [](const facts& x) {
    BOOST_TEST(std::get<int64_t>(in(x, "disconnected").value) == 1);
  });
  BOOST_TEST((closed(ada) == ec::kicked));
  auto again = log_in("ada", token);
  auto session = dir->io_threads[0].sessions.all();
  auto other = dir->io_threads[1].sessions.all();
  session.insert(session.end(), other.begin(), other.end());
  BOOST_REQUIRE(session.size() == 1u);
  ask(hdl, 3, admin::give_command{session.front(), disconnect_devices{}});
  reply<facts>(hdl, 3, [](auto&) {});
  BOOST_TEST((closed(again) == ec::kicked));
}

BOOST_AUTO_TEST_CASE(a_password_that_was_reset_logs_all_devices_out) {
  auto token = import("ada");
  auto ada = log_in("ada", token);
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{std::string{"ada"}, reset_password{"a new password"}});
  reply<facts>(hdl, 2, [](auto&) {});
  BOOST_TEST((closed(ada) == ec::revoked));
  auto again = connect();
  say(again, 1, wire::hello{});
  say(again, 2, wire::login{"ada", {}, token, {}});
  BOOST_TEST((client_fixture::refusal(again) == ec::wrong_credentials));
  say(again, 3, wire::login{"ada", "a new password", {}, {}});
  BOOST_TEST((client_fixture::refusal(again) == ec::none));
  ask(hdl, 3, admin::give_command{std::string{"ada"}, reset_password{""}});
  BOOST_TEST((refusal(hdl, 3) == ec::bad_password)); // Nobody would need one.
}

BOOST_AUTO_TEST_CASE(a_room_that_was_closed_can_only_be_read) {
  auto ada = log_in("ada", import("ada"));
  say(ada, 3, wire::create_room{1, "general", {}});
  auto room = room_conversation(user_of("ada"), device_of("ada"), 1);
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{room, dissolve{}});
  reply<facts>(hdl, 2,
               [](const facts& x) { BOOST_TEST(std::get<bool>(in(x, "dissolved").value)); });
  heard(ada);
  say(ada, 4, wire::send{room, {}, 1, 0, {{}, "too late"}});
  BOOST_TEST((client_fixture::refusal(ada) == ec::dissolved));
  ask(hdl, 3, admin::give_command{room, dissolve{}});
  BOOST_TEST((refusal(hdl, 3) == ec::dissolved));
  ask(hdl, 4, admin::give_command{conversation_id{1, 2}, dissolve{}});
  BOOST_TEST((refusal(hdl, 4) == ec::unknown_conversation));
  ask(hdl, 5, admin::give_command{room, lock_account{}});
  BOOST_TEST((refusal(hdl, 5) == ec::unsupported));
}

BOOST_AUTO_TEST_CASE(what_dozes_is_let_go_at_once) {
  auto ada = log_in("ada", import("ada"));
  import("bob");
  say(ada, 3, text("bob", 1, "hello"));
  auto chat = direct_conversation(user_of("ada"), user_of("bob"));
  auto& awake = dir->awake[shard_of(chat).value].rooms;
  pass(std::chrono::seconds{3});
  BOOST_TEST(awake == 1u);
  auto hdl = enter();
  ask(hdl, 2, admin::give_command{chat, passivate{}});
  reply<facts>(hdl, 2, [](auto&) {});
  BOOST_TEST(awake == 0u);
}

BOOST_AUTO_TEST_CASE(begins_one_backup_at_a_time_and_tells_how_it_stands) {
  std::vector<std::string> wanted;
  auto record = [&wanted](auto) -> archiver_actor::behavior_type {
    return {[&wanted](const make_backup& x) { wanted.push_back(x.directory); }, [](merge_files) {},
            [](tick) {}};
  };
  endpoint->archiver = testing::spawn_lambda<archiver_actor::pointer>(system, record);
  guests.push_back(caf::actor_cast<caf::actor>(endpoint->archiver));
  auto hdl = enter();
  using state = admin::backup_status::state;
  ask(hdl, 7, admin::make_backup{});
  reply<admin::backup_status>(hdl, 7, [](auto& x) { BOOST_TEST((x.is == state::none)); });
  ask(hdl, 6, admin::make_backup{"backups"});
  BOOST_TEST((refusal(hdl, 6) == ec::malformed));
  ask(hdl, 6, admin::make_backup{"/backups\"\nevent=forged"});
  BOOST_TEST((refusal(hdl, 6) == ec::malformed));
  ask(hdl, 8, admin::make_backup{"/backups"});
  reply<admin::backup_status>(hdl, 8, [](auto& x) {
    BOOST_TEST((x.is == state::running));
    BOOST_TEST(x.directory == "/backups");
  });
  ask(hdl, 9, admin::make_backup{"/others"});
  BOOST_TEST((refusal(hdl, 9) == ec::forbidden));
  endpoint->backups->write([](admin::backup_status& x) { x.is = state::made; });
  ask(hdl, 10, admin::make_backup{"/others"});
  reply<admin::backup_status>(hdl, 10, [](auto& x) { BOOST_TEST(x.count == 2u); });
  BOOST_TEST(wanted == std::vector<std::string>({"/backups", "/others"}),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()
