#include "actors/carry.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/growing.hpp"
#include "schema/limits/requests.hpp"
#include "tests/actors/client_fixture.hpp"

#include <boost/test/unit_test.hpp>

using namespace parley;

BOOST_FIXTURE_TEST_SUITE(session_suite, client_fixture)

BOOST_AUTO_TEST_CASE(takes_a_frame_one_byte_at_a_time) {
  auto hdl = connect();
  auto bytes = wire::encode(wire::client_frame{9, wire::hello{}});
  for (auto byte : bytes.bytes())
    send_bytes(hdl, {&byte, 1});
  auto frames = heard(hdl);
  BOOST_REQUIRE_EQUAL(frames.size(), 1u);
  BOOST_TEST(wire::decode_server(frames[0])->request == 9u);
}

BOOST_AUTO_TEST_CASE(gets_its_parcels_in_order_among_those_of_others) {
  std::vector<caf::io::connection_handle> connections;
  for (auto name : {"ada", "bob", "cyd", "dan"})
    connections.push_back(log_in(name, import(name)));
  actions out;
  std::vector<std::string> texts;
  for (seq_t seq = 1; seq <= 100; ++seq) {
    wire::message what;
    what.body = wire::content{{}, texts.emplace_back(std::to_string(seq))};
    for (auto& thread : dir->io_threads)
      for (auto session : thread.sessions.all())
        out.answer(session, 0, wire::encode_answer(0, what));
  }
  BOOST_REQUIRE_EQUAL(out.parcels.size(), 400u);
  hand_to_routers(*dir, std::move(out.parcels));
  run();
  for (auto connection : connections)
    BOOST_TEST(pushed(connection) == texts, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(wants_a_hello_then_a_login) {
  auto rude = connect();
  say(rude, 1, wire::logout{});
  BOOST_TEST((refusal(rude) == ec::hello_first));
  auto hasty = connect();
  say(hasty, 1, wire::hello{});
  say(hasty, 2, wire::logout{});
  BOOST_TEST((refusal(hasty) == ec::login_first));
}

BOOST_AUTO_TEST_CASE(proves_a_token_under_the_certificate_that_clients_see) {
  dir->agreed_format = record::format_version;
  std::string deployment = "sixteen bytes...";
  dir->deployment = std::make_shared<const std::string>(deployment);
  auto hash = hash_token(import("ada"));
  auto challenge = make_token();
  for (std::string certificate : {"", "its digest"}) {
    if (!certificate.empty())
      dir->certificate = std::make_shared<const std::string>(certificate);
    auto stranger = connect();
    say(stranger, 1, wire::hello{});
    say(stranger, 2, wire::prove{"ada", token_name(hash), challenge});
    auto frames = heard(stranger);
    BOOST_REQUIRE_EQUAL(frames.size(), 2u);
    auto welcome = *wire::decode_server(frames[0]);
    BOOST_TEST(std::get<wire::welcome>(welcome.body).deployment == deployment);
    auto answer = *wire::decode_server(frames[1]);
    BOOST_TEST(std::get<wire::proof>(answer.body).bytes
               == proof_of(hash, bound_challenge(challenge, certificate)));
  }
}

BOOST_AUTO_TEST_CASE(acknowledges_only_what_is_on_disk) {
  auto ada = log_in("ada", import("ada"));
  import("bob");
  disk->fill();
  say(ada, 3, text("bob", 1, "hello"));
  BOOST_TEST((refusal(ada) == ec::storage_full));
  disk->drain();
  say(ada, 4, text("bob", 1, "hello"));
  auto frames = heard(ada);
  BOOST_REQUIRE(!frames.empty());
  auto decoded = *wire::decode_server(frames[0]);
  BOOST_TEST(std::holds_alternative<wire::sent>(decoded.body));
}

BOOST_AUTO_TEST_CASE(pushes_to_who_is_online_and_keeps_for_who_is_not) {
  auto ada = log_in("ada", import("ada"));
  auto token = import("bob");
  say(ada, 3, text("bob", 1, "first"));
  auto bob = log_in("bob", token);
  // Logging in drained it: log in again to look, for nothing was acknowledged.
  say(ada, 4, text("bob", 2, "second"));
  BOOST_TEST((pushed(bob) == std::vector<std::string>{"second"}));
  bob = log_in("bob", token);
  pass(std::chrono::seconds{6}); // Unacknowledged: pushed again, one until it answers.
  BOOST_TEST((pushed(bob) == std::vector<std::string>{"first"}));
  ack(bob, direct_conversation(user_of("ada"), user_of("bob")), 1);
  BOOST_TEST((pushed(bob) == std::vector<std::string>{"second"}));
}

BOOST_AUTO_TEST_CASE(pushes_again_what_was_lost_while_other_chats_go_on) {
  auto ada = log_in("ada", import("ada"));
  auto kit = log_in("kit", import("kit"));
  auto bob = log_in("bob", import("bob"));
  auto chat = direct_conversation(user_of("kit"), user_of("bob"));
  say(ada, 3, text("bob", 1, "lost"));
  BOOST_TEST((pushed(bob) == std::vector<std::string>{"lost"}));
  std::vector<std::string> again;
  for (seq_t seq = 1; seq <= 4; ++seq) {
    pass(std::chrono::seconds{2});
    say(kit, 10 + seq, text("bob", seq, "next"));
    for (auto& body : pushed(bob))
      if (body != "next")
        again.push_back(body);
    ack(bob, chat, seq);
  }
  for (auto& body : pushed(bob))
    again.push_back(body);
  BOOST_TEST((again == std::vector<std::string>{"lost"}));
}

BOOST_AUTO_TEST_CASE(a_client_that_never_reads_its_answers_is_asked_nothing_more) {
  auto token = import("ada");
  for (auto logged_in : {false, true}) {
    auto ada = logged_in ? log_in("ada", token) : connect();
    say(ada, 1, wire::hello{});
    auto most = logged_in ? limits::unread_bytes : limits::anonymous_unread_bytes;
    std::string burst;
    for (auto i = 0; i < 1000; ++i)
      burst += wire::encode(wire::client_frame{7, wire::hello{}}).bytes();
    for (size_t sent = 0; sent < 4 * most; sent += burst.size())
      send_bytes(ada, burst);
    BOOST_TEST(network.output_buffer(ada).size() < most + 4096);
    BOOST_TEST(heard(ada).size() > 0u);
    pass(limits::unread_looked_at_after);
    BOOST_TEST(heard(ada).size() > 0u); // Who reads goes on.
  }
}

BOOST_AUTO_TEST_CASE(who_sends_too_much_at_once_is_told_so_before_the_end) {
  auto rude = connect();
  say(rude, 1, wire::hello{});
  heard(rude);
  std::string head{"\0\0\0\0\xff\xff\xff\x00", 8};
  send_bytes(rude, head);
  send_bytes(rude, std::string(limits::session_read_bytes, 'x')); // On its way already.
  auto frames = heard(rude);
  BOOST_REQUIRE_EQUAL(frames.size(), 1u);
  auto last = *wire::decode_server(frames[0]);
  BOOST_TEST((std::get<wire::closing>(last.body).why.code == ec::too_large));
  BOOST_TEST(dir->connections.load() == 1u);
  pass(limits::farewell_heard_for);
  BOOST_TEST(dir->connections.load() == 0u);
}

BOOST_AUTO_TEST_CASE(outlives_its_inbox) {
  auto ada = log_in("ada", import("ada"));
  auto bob = log_in("bob", import("bob"));
  auto second = session_id{dir->next_session(0).value - limits::io_threads};
  auto inbox = dir->shard(shard_of(user_of("bob")));
  caf::anon_send(inbox, inbox_mails{{{user_of("bob"), detach{second}}}});
  hand_to_routers(*dir, {{second, {}, {}, ec::none, true}});
  run();
  say(ada, 3, text("bob", 1, "hello"));
  BOOST_TEST(pushed(bob).empty());
  for (size_t i = 0; i < limits::session_tick_shares; ++i)
    pass(limits::session_tick);
  BOOST_TEST((pushed(bob) == std::vector<std::string>{"hello"}));
}

BOOST_AUTO_TEST_CASE(gives_up_on_a_device_that_never_acknowledges) {
  auto ada = log_in("ada", import("ada"));
  auto token = import("bob");
  auto bob = log_in("bob", token);
  say(ada, 3, text("bob", 1, "hello"));
  auto closed = false;
  for (int i = 0; i < 60 && !closed; ++i) {
    pass(std::chrono::seconds{10});
    say(bob, 77, wire::ping{}); // Alive, but not acknowledging.
    for (auto& bytes : heard(bob)) {
      auto decoded = *wire::decode_server(bytes);
      if (auto bye = std::get_if<wire::closing>(&decoded.body)) {
        BOOST_TEST((bye->why.code == ec::unresponsive));
        closed = true;
      }
    }
  }
  BOOST_TEST(closed);
}

BOOST_AUTO_TEST_CASE(names_other_nodes_first_and_again_when_they_change_and_last) {
  using names = std::vector<std::string>;
  dir->peers.set_info({2}, node_info{"two:1", false});
  dir->peers.set_info({3}, node_info{"three:1", false});
  dir->groups[shard_of(user_of("ada")).value].leader = 3;
  auto token = import("ada");
  auto ada = connect();
  auto named = [&] {
    names result;
    for (auto& bytes : heard(ada)) {
      auto decoded = *wire::decode_server(bytes);
      if (auto welcome = std::get_if<wire::welcome>(&decoded.body))
        result.insert(result.end(), welcome->nodes.begin(), welcome->nodes.end());
      else if (auto bye = std::get_if<wire::closing>(&decoded.body))
        result.insert(result.end(), bye->elsewhere.begin(), bye->elsewhere.end());
    }
    return result;
  };
  auto home = [&](const char* user) {
    auto who = connect();
    say(who, 1, wire::hello{wire::protocol_version, "test", user});
    auto bytes = heard(who).at(0);
    return std::string{std::get<wire::welcome>(wire::decode_server(bytes)->body).home};
  };
  auto a_round = [&] {
    for (size_t i = 0; i <= 2 * limits::session_tick_shares; ++i)
      pass(limits::session_tick);
  };
  say(ada, 1, wire::hello{wire::protocol_version, "test", "ada"});
  BOOST_TEST((named() == names{"three:1", "two:1"})); // Who leads ada's shard is first.
  BOOST_TEST(home("ada") == "three:1");
  say(ada, 2, wire::login{"ada", {}, token, {}});
  a_round();
  BOOST_TEST(named().empty());
  dir->peers.set_info({3}, node_info{"three:1", true});
  a_round();
  BOOST_TEST((named() == names{"two:1"}));
  BOOST_TEST(home("ada").empty());
  tell_routers(*dir, drain{});
  run();
  BOOST_TEST((named() == names{"two:1"}));
}

BOOST_AUTO_TEST_CASE(closes_who_says_nothing_at_first) {
  auto end = wait_for_end(connect(), limits::dead_after, [] {});
  BOOST_TEST((end.why == ec::idle));
  BOOST_TEST(is_about(end.after, limits::login_within));
  BOOST_TEST(dir->connections == 0u);
}

BOOST_AUTO_TEST_CASE(closes_who_talks_and_never_logs_in) {
  auto hdl = connect();
  say(hdl, 1, wire::hello{});
  auto end = wait_for_end(hdl, limits::dead_after, [&] {
    say(hdl, 2, wire::ping{});
    say(hdl, 3, wire::login{"nobody", {}, "no token", {}});
  });
  BOOST_TEST((end.why == ec::idle));
  BOOST_TEST(is_about(end.after, limits::login_within));
}

BOOST_AUTO_TEST_CASE(pings_who_fell_silent_and_closes_who_does_not_answer) {
  auto ada = log_in("ada", import("ada"));
  auto end = wait_for_end(ada, limits::dead_after * 2, [] {});
  BOOST_TEST((end.why == ec::idle));
  BOOST_TEST(is_about(end.after, limits::dead_after));
  BOOST_REQUIRE(end.pings.size() == 1u);
  BOOST_TEST(is_about(end.pings[0], limits::ping_after));
}

BOOST_AUTO_TEST_CASE(keeps_who_answers_pings) {
  auto ada = log_in("ada", import("ada"));
  for (int i = 0; i < 10; ++i) {
    auto end = wait_for_end(ada, limits::ping_after + limits::session_tick * 11, [] {});
    BOOST_TEST((end.why == ec::none));
    BOOST_TEST(end.pings.size() == 1u);
    say(ada, 0, wire::pong{});
  }
}

BOOST_AUTO_TEST_CASE(refuses_a_hello_with_a_long_agent_and_closes) {
  std::string agent(limits::agent_bytes, 'x');
  auto polite = connect();
  say(polite, 1, wire::hello{wire::protocol_version, agent, {}});
  BOOST_TEST((refusal(polite) == ec::none));
  auto boaster = connect();
  agent += 'x';
  say(boaster, 1, wire::hello{wire::protocol_version, agent, {}});
  auto frames = heard(boaster);
  BOOST_REQUIRE_EQUAL(frames.size(), 2u);
  auto answer = *wire::decode_server(frames[0]);
  BOOST_TEST(answer.request == 1u);
  BOOST_TEST((std::get<wire::error>(answer.body).code == ec::too_large));
  auto bye = *wire::decode_server(frames[1]);
  BOOST_TEST((std::get<wire::closing>(bye.body).why.code == ec::too_large));
  BOOST_TEST(dir->connections == 1u);
}

BOOST_AUTO_TEST_CASE(refuses_more_than_its_credit) {
  auto ada = log_in("ada", import("ada"));
  import("bob");
  std::string burst;
  for (uint64_t i = 1; i <= limits::credit_sends + 1; ++i)
    burst += wire::encode(wire::client_frame{i + 10, text("bob", i, "x")}).bytes();
  send_bytes(ada, burst);
  unsigned sent = 0;
  unsigned refused = 0;
  for (auto& bytes : heard(ada)) {
    auto decoded = *wire::decode_server(bytes);
    sent += std::holds_alternative<wire::sent>(decoded.body);
    if (auto error = std::get_if<wire::error>(&decoded.body))
      refused += error->code == ec::no_credit;
  }
  BOOST_TEST(sent == limits::credit_sends);
  BOOST_TEST(refused == 1u);
}

BOOST_AUTO_TEST_CASE(refuses_everybody_while_the_node_has_no_credit_left) {
  auto ada = log_in("ada", import("ada"));
  auto token = import("bob");
  BOOST_TEST(dir->credit_used == 0);
  dir->credit_used += limits::node_credit_bytes + 1; // What others have asked for.
  auto rows = disk->rows();
  say(ada, 3, text("bob", 1, "hello"));
  BOOST_TEST((refusal(ada) == ec::no_credit));
  auto bob = connect();
  say(bob, 1, wire::hello{});
  say(bob, 2, wire::login{"bob", {}, token, {}});
  BOOST_TEST((refusal(bob) == ec::no_credit));
  BOOST_TEST(disk->rows() == rows);
  dir->credit_used -= limits::node_credit_bytes + 1;
  say(ada, 4, text("bob", 1, "hello"));
  BOOST_TEST((refusal(ada) == ec::none));
  say(bob, 3, wire::login{"bob", {}, token, {}});
  BOOST_TEST((refusal(bob) == ec::none));
  BOOST_TEST(dir->credit_used == 0);
}

BOOST_AUTO_TEST_CASE(takes_only_so_many_pieces_of_files_at_a_time_and_messages_all_the_same) {
  auto ada = log_in("ada", import("ada"));
  import("bob");
  std::string hash(limits::file_hash_bytes, 'h');
  dir->pieces_used += limits::node_piece_bytes + 1; // What others have asked for.
  say(ada, 3, wire::put_file{hash, 10, 0, "x"});
  BOOST_TEST((refusal(ada) == ec::no_credit));
  say(ada, 4, wire::get_file{{1, 2}, 1, 0});
  BOOST_TEST((refusal(ada) == ec::no_credit));
  say(ada, 5, text("bob", 1, "hello"));
  BOOST_TEST((refusal(ada) == ec::none));
  dir->pieces_used -= limits::node_piece_bytes + 1;
  say(ada, 6, wire::get_file{{1, 2}, 1, 0});
  BOOST_TEST((refusal(ada) == ec::unknown_conversation));
  BOOST_TEST(dir->pieces_used == 0);
}

BOOST_AUTO_TEST_CASE(takes_what_needs_a_format_when_all_nodes_have_it) {
  auto hash = hash_token(import("ada"));
  auto stranger = connect();
  say(stranger, 1, wire::hello{});
  heard(stranger);
  auto challenge = make_token();
  wire::prove what{"ada", token_name(hash), challenge};
  dir->agreed_format = dir->possible_format = record::format_with_proofs - 1; // An earlier build.
  say(stranger, 3, what);
  BOOST_TEST((refusal(stranger) == ec::unsupported));
  dir->possible_format = record::format_with_proofs; // They are about to agree.
  say(stranger, 4, what);
  BOOST_TEST((refusal(stranger) == ec::retry));
}

BOOST_AUTO_TEST_CASE(gives_the_node_its_credit_back_when_a_client_goes) {
  auto ada = log_in("ada", import("ada"));
  auto bytes = wire::encode(wire::client_frame{3, text("ada", 1, "hello")});
  network.virtual_send(ada, {bytes.bytes().begin(), bytes.bytes().end()});
  BOOST_TEST(dir->credit_used == static_cast<int64_t>(bytes.size_bytes()));
  std::string_view nonsense = "\xff\xff\xff\xff";
  network.virtual_send(ada, {nonsense.begin(), nonsense.end()}); // It is closed.
  BOOST_TEST(dir->credit_used == 0);
  run();
  BOOST_TEST(dir->credit_used == 0);
}

/// A live room of ada and bob, who does not read what comes.
struct live_fixture : client_fixture {
  caf::io::connection_handle ada;
  caf::io::connection_handle bob = log_in("bob", import("bob"));
  conversation_id room = room_conversation(user_of("ada"), device_id{7}, 1);
  std::string body = std::string(8000, '.');
  size_t fit = limits::live_queue_bytes / body.size();
  uint64_t written = 0;

  live_fixture() {
    auto token = make_token();
    import("ada", device_id{7}, token);
    ada = log_in("ada", token);
    wire::create_room what{1, "live", {"bob"}, false};
    what.live = true;
    say(ada, 1000, what);
    heard(bob);
    ack(bob, room, 1); // That it was made.
  }

  void write(size_t times) {
    for (size_t i = 0; i < times; ++i) {
      ++written;
      say(ada, 1000 + written, wire::send{room, {}, written, 0, {{}, body}});
    }
  }

  uint64_t count_of_dropped(const frame& x) {
    auto lost = std::get<wire::dropped>(wire::decode_server(x)->body);
    BOOST_TEST((lost.conversation == room));
    return lost.count;
  }
};

BOOST_FIXTURE_TEST_CASE(drops_what_is_live_while_its_client_does_not_read_and_says_how_much,
                        live_fixture) {
  write(fit + 20);
  auto shown = heard(bob).size(); // Reads at last.
  BOOST_TEST(shown >= fit);
  BOOST_TEST(shown < written);
  auto lost = written - shown;
  write(1);
  auto rest = heard(bob);
  BOOST_REQUIRE(rest.size() == 2u);
  BOOST_TEST(count_of_dropped(rest[0]) == lost);
  BOOST_TEST(std::holds_alternative<wire::live_message>(wire::decode_server(rest[1])->body));
}

BOOST_FIXTURE_TEST_CASE(says_what_was_dropped_though_nothing_more_comes, live_fixture) {
  write(fit + 20);
  auto lost = written - heard(bob).size();
  pass(limits::session_tick * limits::session_tick_shares);
  auto rest = heard(bob);
  BOOST_REQUIRE(rest.size() == 1u);
  BOOST_TEST(count_of_dropped(rest[0]) == lost);
}

BOOST_AUTO_TEST_CASE(closes_the_older_connection_of_the_same_device) {
  auto token = import("ada");
  auto first = log_in("ada", token);
  log_in("ada", token);
  auto replaced = false;
  for (auto& bytes : heard(first)) {
    auto decoded = *wire::decode_server(bytes);
    if (auto bye = std::get_if<wire::closing>(&decoded.body))
      replaced = bye->why.code == ec::replaced;
  }
  BOOST_TEST(replaced);
}

BOOST_AUTO_TEST_CASE(a_drain_reaches_the_sessions_of_every_io_thread) {
  std::vector<caf::io::connection_handle> clients(3);
  for (auto& x : clients) {
    x = connect();
    say(x, 1, wire::hello{});
    heard(x);
  }
  tell_routers(*dir, drain{});
  run();
  for (auto& x : clients) {
    auto frames = heard(x);
    BOOST_REQUIRE_EQUAL(frames.size(), 1u);
    auto decoded = *wire::decode_server(frames[0]);
    BOOST_TEST(std::holds_alternative<wire::closing>(decoded.body));
  }
}

BOOST_AUTO_TEST_CASE(a_session_of_an_earlier_start_with_more_io_threads_is_nobody) {
  auto ada = connect();
  auto stranger = dir->next_session(limits::io_threads - 1);
  hand_to_routers(*dir, {{stranger, {}, {}, ec::stopping}});
  run();
  say(ada, 1, wire::hello{});
  BOOST_TEST(heard(ada).size() == 1u);
}

BOOST_AUTO_TEST_CASE(of_a_storm_of_logins_so_many_are_on_their_way_and_the_others_wait) {
  std::vector<caf::io::connection_handle> storm;
  auto token = import("ada");
  caf::anon_send_exit(dir->history[0], caf::exit_reason::kill); // None of them ends.
  auto log_in_one_more = [&] {
    auto hdl = storm.emplace_back(connect());
    say(hdl, 1, wire::hello{});
    say(hdl, 2, wire::login{"ada", {}, token, {}});
  };
  auto waiting = [this] {
    return dir->io_threads[0].logins.waiting() + dir->io_threads[1].logins.waiting();
  };
  for (size_t i = 0; i < 2 * limits::logins_at_once; ++i)
    log_in_one_more();
  BOOST_TEST(waiting() == 0u);
  log_in_one_more();
  log_in_one_more();
  BOOST_TEST(waiting() == 2u);
  // They are given up, and so is who waited.
  auto shares = static_cast<int64_t>(limits::session_tick_shares);
  for (int64_t i = 0; i < limits::answer_within / limits::session_tick + 2 * shares; ++i)
    pass(limits::session_tick);
  BOOST_TEST(waiting() == 0u);
  BOOST_TEST((refusal(storm.front()) == ec::retry));
  BOOST_TEST((refusal(storm.back()) == ec::retry));
}

BOOST_AUTO_TEST_SUITE_END()
