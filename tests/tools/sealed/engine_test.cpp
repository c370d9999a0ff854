// The whole library in a sealed chat, against a node that the test plays.

#include "tests/support/temp_dir.hpp"
#include "tests/tools/scripted_node.hpp"
#include "tests/tools/sealed/key_node.hpp"
#include "tools/client/client.hpp"
#include "tools/client/sealed/limits.hpp"

BOOST_AUTO_TEST_SUITE(sealed_engine_test)

using namespace parley;

struct chat_with_bob : client::events {
  chat_with_bob() {
    node.now = keys.now; // So this machine's clock is decades ahead of the node's.
    node.welcome.features = {wire::feature_sealed};
    bob.set_up();
    restart();
  }

  virtual ~chat_with_bob() = default;

  void restart() {
    ada.emplace(
      context,
      client::options{
        .nodes = {node.where()}, .name = "ada", .token = "token", .key_file = dir.path() / "keys"},
      *this);
    ada->start();
    node.let_in({7}, user_of("ada"));
  }

  /// Answers the next requests, which must be these, as an honest node would.
  template <class... Requests>
  void serve() {
    auto answer = [this]<class Request>(testing::scripted_node::asked<Request> x) {
      node.answer(x.number, keys.answer("ada", {7}, static_cast<Request&>(x)));
    };
    (answer(node.next<Requests>()), ...);
  }

  void set_up() {
    auto ready = false;
    ada->set_up_keys(client::draw_recovery_key(), [&ready](auto&, const client::own_keys& x) {
      ready = x.status == client::key_status::ready;
    });
    node.answer(node.next<wire::list_conversations>().number, wire::conversations_page{});
    serve<wire::ask_keys, wire::set_keys, wire::ask_keys>();
    node.run_until("the device has keys", [&ready] { return ready; });
  }

  wire::message as_stored(const wire::send& x) {
    return {chat, ++keys.last_seq, 0, 0, user_of("ada"), "ada", {7}, x.counter, x.content};
  }

  wire::message plain_at(seq_t seq) const {
    return {chat, seq, 0, 0, user_of("bob"), "bob", {9}, seq, wire::content{{}, "forged"}};
  }

  std::string line_of(const wire::message& x) {
    return std::string{word_of(ada->protection_of(x))} + " "
           + std::string{sealing::content_of(x)->body};
  }

  void on_message(const wire::message& x) override {
    shown.push_back(line_of(x));
  }

  void on_send_refused(conversation_id, uint64_t, const wire::error& why) override {
    refused = why.code;
  }

  void on_send_held(conversation_id, const wire::error&) override {
    held = true;
  }

  conversation_id chat = direct_conversation(user_of("ada"), user_of("bob"));
  testing::temp_dir dir{testing::fastest_temp_path()};
  asio::io_context context;
  testing::scripted_node node{context};
  test::key_node keys;
  test::keyed_device bob{keys, "bob", chat};
  std::optional<client::client> ada;
  std::vector<std::string> shown;
  ec refused = ec::none;
  bool held = false;
};

/// Bob has sealed the chat, and Ada's device has read his first message.
struct sealed_chat : chat_with_bob {
  sealed_chat() {
    set_up();
    node.push(bob.write("hello"));
    serve<wire::read_key_log, wire::ask_keys>();
    BOOST_TEST(node.next<wire::ack>().cursors.at(0).seq == 1u);
  }
};

/// Ada's client has neither a token store nor a file for keys.
struct keyless_client : chat_with_bob {
  keyless_client() {
    ada.emplace(context, client::options{.nodes = {node.where()}, .name = "ada", .token = "token"},
                *this);
    ada->start();
    node.let_in({7}, user_of("ada"));
  }
};

BOOST_FIXTURE_TEST_CASE(the_first_send_asks_whether_the_chat_is_sealed, chat_with_bob) {
  for (auto text : {"one", "two"})
    ada->send_to("bob", {{}, text});
  serve<wire::read_key_log>();
  BOOST_TEST(node.next<wire::send>().content.body == "one");
  BOOST_TEST(node.next<wire::send>().content.body == "two");
}

BOOST_FIXTURE_TEST_CASE(a_device_without_keys_sends_nothing_into_a_sealed_chat, chat_with_bob) {
  keys.log.push_back({5});
  ada->send_to("bob", {{}, "secret"});
  serve<wire::read_key_log>();
  node.run_until("the message is refused", [this] { return refused == ec::no_keys; });
  node.expect_silence();
}

BOOST_FIXTURE_TEST_CASE(one_refusal_as_sealed_ends_plain_sending_for_good, chat_with_bob) {
  ada->send_to("bob", {{}, "one"});
  serve<wire::read_key_log>();
  node.answer(node.next<wire::send>().number, wire::make_error(ec::sealed_only));
  node.run_until("the message is refused", [this] { return refused == ec::sealed_only; });
  restart();
  ada->send_to("bob", {{}, "two"});
  node.run_until("the next one is refused", [this] { return refused == ec::no_keys; });
  node.expect_silence();
}

BOOST_FIXTURE_TEST_CASE(a_node_that_denies_sealing_gets_nothing_plain, sealed_chat) {
  keys.log.clear();
  node.welcome.features = {};
  restart();
  node.push(wire::conversation{chat, wire::conversation_kind::direct, "bob", 0, 0, 0, 0, 0, {}});
  ada->send_to("bob", {{}, "secret"});
  serve<wire::read_key_log, wire::ask_keys, wire::commit_keys, wire::read_key_log,
        wire::read_key_log, wire::ask_keys>();
  BOOST_TEST(bob.read(as_stored(node.next<wire::send>())) == "secret");
}

BOOST_FIXTURE_TEST_CASE(greetings_and_growing_texts_stay_on_the_device, sealed_chat) {
  auto code = ec::none;
  ada->change_contact("bob", wire::contact_change::request, "secret",
                      [&code](const wire::error& why, auto&) { code = why.code; });
  auto growing = ada->grow(chat);
  BOOST_TEST((growing.append("secret") == ec::none));
  node.run_until("both are refused", [&] { return code == ec::sealed_only && refused == code; });
  node.expect_silence();
}

wire::content lunch_poll() {
  return wire::content{{}, "Lunch?"}.with([](wire::content_extra& x) {
    x.poll = std::make_shared<const wire::poll>(wire::poll{{"pizza", "ramen"}});
  });
}

BOOST_FIXTURE_TEST_CASE(additions_that_would_be_plain_stay_on_the_device, sealed_chat) {
  std::vector<ec> codes;
  auto note = [&codes](const wire::error& why, auto&) { codes.push_back(why.code); };
  ada->vote(chat, 1, {0}, note);
  ada->signal(chat, "secret", {}, note);
  ada->schedule({{}, "bob", 0, 1, {{}, "secret"}}, note);
  ada->send(chat, lunch_poll());
  ada->send(chat, wire::content{{}, "hi"}.with([](auto& x) { x.push.text = "secret"; }));
  node.run_until("all are refused", [&] {
    return std::ranges::count(codes, ec::sealed_only) == 3 && ada->unacknowledged() == 0;
  });
  BOOST_TEST((refused == ec::sealed_only));
  node.expect_silence();
}

BOOST_AUTO_TEST_CASE(the_node_gets_also_in_room_but_no_summary) {
  auto inner = wire::content{"order", "{}"}.with([](wire::content_extra& x) {
    x.summary = "secret";
    x.also_in_room = true;
  });
  BOOST_TEST((sealing::check_inner(inner).code == ec::none));
  auto outer = sealing::around(inner, 1, "body");
  BOOST_TEST(outer.extra->summary.empty());
  BOOST_TEST(outer.extra->also_in_room);
}

BOOST_FIXTURE_TEST_CASE(only_a_node_with_additions_gets_their_fields, keyless_client) {
  auto code = ec::none;
  ada->votes({chat, 1}, [&code](const wire::error& why, auto&) { code = why.code; });
  ada->send(chat, lunch_poll());
  node.run_until("both are refused", [&] { return code == ec::unsupported && refused == code; });
  node.welcome.features.push_back(wire::feature_additions);
  node.let_in({7}, user_of("ada"));
  ada->send(chat, lunch_poll());
  BOOST_TEST((node.next<wire::send>().content.as_poll() != nullptr));
}

BOOST_FIXTURE_TEST_CASE(a_client_that_keeps_no_keys_asks_only_a_node_that_seals, keyless_client) {
  ada->send_to("bob", {{}, "plain"});
  node.answer(node.next<wire::send>().number, wire::sent{chat, 1});
  keys.log.push_back({5});
  node.welcome.features.push_back(wire::feature_sealing);
  node.let_in({7}, user_of("ada"));
  ada->send_to("bob", {{}, "secret"});
  serve<wire::read_key_log>();
  node.run_until("the message is refused", [this] { return refused == ec::sealed_only; });
  std::vector<ec> codes;
  auto note = [&codes](const wire::error& why, auto&) { codes.push_back(why.code); };
  ada->search({chat, "secret"}, note);
  ada->upload_for(chat, __FILE__, note);
  ada->request<wire::sent>(wire::send{{}, "Bob", 1, 0, {{}, "secret"}}, note);
  ada->request<wire::sent>(wire::revise{chat, 1, 0, {1, wire::revision_kind::edit, {{}, "secret"}}},
                           note);
  node.run_until("all are refused",
                 [&] { return std::ranges::count(codes, ec::sealed_only) == 4; });
  node.expect_silence();
}

BOOST_FIXTURE_TEST_CASE(a_room_is_not_created_plain_where_it_should_be_sealed, chat_with_bob) {
  std::optional<ec> code;
  auto create = [this, &code] {
    code.reset();
    ada->request<wire::change>(
      wire::create_room{.nonce = 1, .title = "tea", .members = {}, .sealed = true},
      [&code](const wire::error& why, auto&) { code = why.code; });
  };
  create();
  node.run_until("an older node is not asked", [&code] { return code == ec::unsupported; });
  node.welcome.features.push_back(wire::feature_readers);
  restart();
  create();
  node.answer(node.next<wire::create_room>().number, wire::change{{8, 8}});
  node.run_until("the room is made", [&code] { return code == ec::none; });
  BOOST_TEST(ada->is_sealed({8, 8}));
}

BOOST_FIXTURE_TEST_CASE(only_members_are_mentioned_outside_the_body, sealed_chat) {
  ada->send(chat, wire::content{{}, "@Bob @secret"}.with(
                    [](wire::content_extra& x) { x.mentions = {"Bob", "secret"}; }));
  serve<wire::read_key_log, wire::ask_keys>();
  BOOST_TEST(node.next<wire::send>().content.extra->mentions
             == std::vector<std::string_view>{"Bob"});
}

BOOST_FIXTURE_TEST_CASE(a_search_opens_so_many_records_and_says_where_to_go_on, sealed_chat) {
  constexpr seq_t head = 3000;
  auto hit = bob.write("Ein Café");
  hit.seq = head;
  std::optional<seq_t> next;
  shown.clear();
  ada->search({.conversation = chat, .text = "caf", .prefix = true}, [&](auto&, auto& found) {
    for (auto record : found.records)
      shown.push_back(line_of(std::get<wire::message>(wire::decode_server(record)->body)));
    next = found.next;
  });
  for (size_t served = 0; served < sealing::searched_records;) {
    auto asked = node.next<wire::read_history>();
    auto to = asked.to == 0 ? head : asked.to;
    std::vector<frame> records;
    wire::history_page page{chat, head, {}, true};
    for (auto seq = to - 63; seq <= to; ++seq, ++served)
      page.records.push_back(
        records.emplace_back(wire::encode_answer(0, seq == head ? hit : plain_at(seq))).bytes());
    node.answer(asked.number, page);
  }
  node.run_until("the search ends", [&next] { return next.has_value(); });
  BOOST_TEST(*next == head + 1 - sealing::searched_records);
  BOOST_TEST(shown == std::vector<std::string>{"sealed Ein Café"});
  node.expect_silence();
}

BOOST_FIXTURE_TEST_CASE(a_repeat_has_the_same_bytes_until_the_keys_are_stale, sealed_chat) {
  auto counter = ada->send(chat, {{}, "hi"}).counter;
  serve<wire::read_key_log, wire::ask_keys>();
  auto first = node.next<wire::send>();
  node.answer(first.number, wire::make_error(ec::retry));
  auto second = node.next<wire::send>();
  BOOST_TEST(second.content.as_sealed()->body == first.content.as_sealed()->body);
  keys.stale = true;
  bob.prepare();
  node.answer(second.number, wire::make_error(ec::stale_keys));
  serve<wire::read_key_log, wire::ask_keys>();
  auto third = node.next<wire::send>();
  BOOST_TEST(third.counter == counter);
  BOOST_TEST(third.content.as_sealed()->epoch == keys.epoch());
  BOOST_TEST(bob.read(as_stored(third)) == "hi");
}

BOOST_FIXTURE_TEST_CASE(messages_wait_in_order_and_unacknowledged_for_their_key, sealed_chat) {
  keys.stale = true;
  node.push(bob.write("two"));
  node.push(plain_at(++keys.last_seq));
  auto asked = node.next<wire::read_key_log>();
  node.expect_silence();
  node.answer(asked.number, wire::make_error(ec::retry));
  serve<wire::read_key_log>();
  BOOST_TEST(node.next<wire::ack>().cursors.at(0).seq == 3u);
  BOOST_TEST(shown == (std::vector<std::string>{"sealed hello", "sealed two", "plain forged"}));
}

BOOST_FIXTURE_TEST_CASE(a_message_that_does_not_open_is_shown_and_acknowledged, sealed_chat) {
  auto broken = plain_at(2);
  broken.body = sealing::around({}, keys.epoch(), "garbage");
  node.push(broken);
  BOOST_TEST(node.next<wire::ack>().cursors.at(0).seq == 2u);
  BOOST_TEST(shown.back() == "invalid ");
}

BOOST_FIXTURE_TEST_CASE(a_plain_record_cannot_borrow_the_mark_of_a_sealed_one, sealed_chat) {
  auto twin = bob.write("two");
  std::vector records{wire::encode_answer(0, plain_at(twin.seq)), wire::encode_answer(0, twin),
                      wire::encode_answer(0, bob.write("three"))};
  shown.clear();
  ada->request<wire::history_page>(wire::read_history{chat}, [this](auto&, auto& page) {
    for (auto record : page.records)
      shown.push_back(line_of(std::get<wire::message>(wire::decode_server(record)->body)));
  });
  node.answer(
    node.next<wire::read_history>().number,
    wire::history_page{chat, 3, {records[0].bytes(), records[1].bytes(), records[2].bytes()}});
  node.run_until("the page comes", [this] { return !shown.empty(); });
  BOOST_TEST(shown == (std::vector<std::string>{"plain forged", "plain two", "sealed three"}));
}

BOOST_FIXTURE_TEST_CASE(sealed_history_has_no_record_of_another_conversation, sealed_chat) {
  auto foreign = plain_at(2);
  foreign.conversation = {8, 8};
  auto record = wire::encode_answer(0, foreign);
  auto code = ec::none;
  ada->request<wire::history_page>(wire::read_history{chat},
                                   [&code](const wire::error& why, auto&) { code = why.code; });
  node.answer(node.next<wire::read_history>().number,
              wire::history_page{chat, 2, {record.bytes()}});
  node.run_until("the page is refused", [&code] { return code == ec::internal; });
}

BOOST_FIXTURE_TEST_CASE(a_held_message_leaves_when_the_identity_is_accepted, sealed_chat) {
  auto trust = [this](bool verified) {
    ada->trust("bob", sealing::fingerprint(user_of("bob"), keys.accounts["bob"].identity), verified,
               [](const wire::error& why, auto&) { BOOST_TEST(name_of(why.code) == "none"); });
    serve<wire::ask_keys>();
  };
  trust(true);
  node.expect_silence();
  bob.set_up("second", true);
  bob.prepare();
  ada->send(chat, {{}, "hi"});
  serve<wire::read_key_log, wire::ask_keys>();
  node.run_until("the message is held", [this] { return held; });
  node.expect_silence();
  BOOST_TEST(ada->awaiting_trust() == 1u);
  trust(false);
  serve<wire::read_key_log, wire::ask_keys>();
  BOOST_TEST(bob.read(as_stored(node.next<wire::send>())) == "hi");
}

BOOST_FIXTURE_TEST_CASE(a_report_discloses_no_record_beyond_its_evidence, sealed_chat) {
  std::vector<frame> records{{}, {}}; // By seq.
  for (int i = 0; i < 8; ++i)
    records.push_back(wire::encode_answer(0, bob.write("text")));
  ada->report({chat, {8}}, [](auto&, auto&) {});
  node.answer(node.next<wire::read_versions>().number,
              wire::versions_page{chat, 8, {records[8].bytes(), records[9].bytes()}});
  wire::history_page page{chat, 9, {}};
  for (size_t seq = 2; seq <= 9; ++seq)
    page.records.push_back(records[seq].bytes());
  node.answer(node.next<wire::read_history>().number, page);
  auto secrets = node.next<wire::report>().secrets;
  BOOST_TEST_REQUIRE(secrets.size() == 6u);
  BOOST_TEST(secrets[0].seq == 3u);
  BOOST_TEST(sealing::is_secret_of(secrets[5].secret, bob.written[7].body));
}

BOOST_AUTO_TEST_SUITE_END()
