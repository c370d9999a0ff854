#include "tools/client/client.hpp"

#include "actors/core/net/frame_decoder.hpp"
#include "schema/codec.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/requests.hpp"
#include "tests/support/ctl.hpp"
#include "tests/support/device.hpp"
#include "tools/client/token_store.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <asio/ip/tcp.hpp>
#include <asio/write.hpp>
#include <atomic>
#include <fstream>
#include <optional>
#include <thread>

#include <sys/wait.h>

// The client library against a real node.

BOOST_AUTO_TEST_SUITE(client_library_test)

using namespace parley;
using namespace parley::testing;

namespace {

/// What the application hears.
struct listener final : client::events {
  std::vector<seq_t> messages;
  std::vector<seq_t> sent;
  size_t losses = 0;
  bool refused = false;
  std::vector<ec> not_sent;
  std::string growing;
  size_t interrupted = 0;

  void on_growing(const client::growing_text&, std::string_view added) override {
    growing += added;
  }

  void on_growing_over(const client::growing_text&) override {
    growing.clear();
  }

  void on_send_refused(conversation_id, uint64_t, const wire::error& why) override {
    not_sent.push_back(why.code);
  }

  void on_refused(const wire::error&) override {
    refused = true;
  }

  void on_sent(const client::sent_message& x) override {
    sent.push_back(x.seq);
  }

  void on_offline(std::string_view, std::chrono::milliseconds) override {
    ++losses;
  }

  void on_message(const wire::message& x) override {
    messages.push_back(x.seq);
    auto content = std::get_if<wire::content>(&x.body);
    interrupted += content != nullptr && content->is_interrupted();
  }
};

/// A server that says to belong to a deployment, and knows nothing of it.
class pretender {
public:
  explicit pretender(std::string deployment) : deployment_(std::move(deployment)) {
    answers_ = std::thread{[this] { answer(); }};
  }

  ~pretender() {
    answers_.join();
  }

  pretender(const pretender&) = delete;
  pretender& operator=(const pretender&) = delete;

  uint16_t port() const {
    return door_.local_endpoint().port();
  }

  std::atomic<bool> was_asked_for_a_proof = false;
  std::atomic<bool> got_the_token = false;

private:
  void answer() {
    auto guest = door_.accept();
    std::string bytes;
    std::array<char, 4096> some{};
    asio::error_code gone;
    while (auto size = guest.read_some(asio::buffer(some), gone)) {
      bytes.append(some.data(), size);
      for (auto head = read_frame_head(bytes, limits::frame_bytes);
           head.bytes != 0 && head.bytes <= bytes.size();
           head = read_frame_head(bytes, limits::frame_bytes)) {
        const frame whole{std::string_view{bytes}.substr(0, head.bytes)};
        bytes.erase(0, head.bytes);
        auto reply = reply_to(*wire::decode_client(whole));
        asio::write(guest, asio::buffer(reply.bytes()), gone);
      }
    }
  }

  frame reply_to(const wire::client_frame& x) {
    if (std::holds_alternative<wire::prove>(x.body)) {
      was_asked_for_a_proof = true;
      return wire::encode_answer(x.request, wire::proof{std::string_view{deployment_}});
    }
    if (auto login = std::get_if<wire::login>(&x.body)) {
      got_the_token = !login->token.empty();
      return wire::encode_answer(x.request, wire::make_error(ec::wrong_credentials));
    }
    wire::welcome hello;
    hello.credit_sends = 1;
    hello.deployment = deployment_;
    return wire::encode_answer(x.request, hello);
  }

  std::string deployment_;
  asio::io_context context_;
  asio::ip::tcp::acceptor door_{context_, {asio::ip::make_address("127.0.0.1"), 0}};
  std::thread answers_;
};

struct fixture {
  node_process node;
  asio::io_context context;
  listener heard;

  client::options options_of(const std::string& name) {
    return {.nodes = {{"127.0.0.1", node.port()}},
            .tls = node.trust(),
            .name = name,
            .password = password};
  }

  void freeze_node() {
    node.signal(SIGSTOP);
    siginfo_t stopped{};
    BOOST_REQUIRE(::waitid(P_PID, static_cast<id_t>(node.pid()), &stopped, WSTOPPED | WNOWAIT)
                  == 0);
  }

  template <class Done>
  void wait(const std::string& what, Done done, std::chrono::milliseconds limit = patience) {
    wait_until(
      what,
      [&] {
        context.restart();
        context.run_for(std::chrono::milliseconds{10});
        return done();
      },
      limit);
  }

  /// Returns the answer that `call` gets for its handler. Its views dangle.
  template <class Answer, class Call>
  Answer answer_to(Call call) {
    std::optional<Answer> result;
    call([&result](const wire::error& why, const Answer& x) {
      BOOST_REQUIRE_MESSAGE(why.code == ec::none, why.text);
      result = x;
    });
    wait("it is answered", [&] { return result.has_value(); });
    return *result;
  }
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(an_account_that_is_missing_is_made_also_by_two_at_once) {
  auto how = options_of("ada");
  how.create_if_missing = true;
  client::client first{context, how, heard};
  client::client second{context, how, heard};
  first.start();
  second.start();
  wait("both are logged in", [&] { return first.online() && second.online(); });
  BOOST_TEST(!heard.refused);
  how.password = "another one";
  client::client stranger{context, how, heard};
  stranger.start();
  wait("a wrong password is refused", [&] { return heard.refused; });
}

BOOST_AUTO_TEST_CASE(who_stops_it_when_a_request_is_lost_has_stopped_it) {
  register_person(node, "ada");
  client::client ada{context, options_of("ada"), heard};
  ada.start();
  wait("she is logged in", [&] { return ada.online(); });
  freeze_node();
  ada.devices([&](const wire::error& error, const wire::devices&) {
    BOOST_TEST((error.code == ec::retry));
    ada.stop();
  });
  context.restart();
  context.poll(); // It is on its way.
  ada.interrupt();
  node.signal(SIGCONT);
  BOOST_TEST(heard.losses == 0u); // Or it would come back.
  BOOST_TEST(!ada.online());
}

BOOST_AUTO_TEST_CASE(as_another_device_it_stores_each_message_once_and_misses_none) {
  register_person(node, "ada");
  auto bob = import_person(node, "bob");
  client::client ada{context, options_of("ada"), heard};
  ada.start();
  wait("she is logged in", [&] { return ada.online(); });
  bob.text_stored("ada", "one");
  wait("she has it", [&] { return !heard.messages.empty(); });
  freeze_node();
  BOOST_TEST((ada.send_to("bob", {{}, "its answer is lost"}).code == ec::none));
  context.poll();
  node.signal(SIGCONT);
  BOOST_TEST(bob.message()->seq == 2u);
  ada.stop();
  BOOST_TEST((ada.send_to("bob", {{}, "has not left"}).code == ec::none));
  bob.text_stored("ada", "while she is nobody");
  ada.start(password);
  wait("she has caught up", [&] { return heard.messages.size() == 2; });
  wait("both are stored", [&] { return heard.sent.size() == 2; }, limits::answer_within + patience);
  BOOST_TEST(heard.sent == (std::vector<seq_t>{2, 4}));
  BOOST_TEST(heard.messages == (std::vector<seq_t>{1, 3}));
  BOOST_TEST(bob.history(bob.with("ada")).size() == 4u);
}

BOOST_AUTO_TEST_CASE(another_title_does_not_bring_a_new_device_what_is_old) {
  register_person(node, "bob");
  auto ada = import_person(node, "ada");
  auto room = ada.ask<wire::change>(wire::create_room{1, "room", {"bob"}})->room;
  for (uint64_t i = 1; i <= 5; ++i)
    ada.ask<wire::sent>(wire::send{room, {}, i, 0, {{}, "old"}});
  client::client bob{context, options_of("bob"), heard};
  bob.start();
  wait("he is logged in", [&] { return bob.online(); });
  wire::change_room rename{room, wire::room_change::title};
  rename.text = "another";
  ada.ask<wire::change>(rename);
  wait("he hears of it", [&] { return !heard.messages.empty(); });
  ada.ask<wire::sent>(wire::send{room, {}, 6, 0, {{}, "new"}});
  wait("he hears that", [&] { return heard.messages.size() >= 2; });
  BOOST_TEST(heard.messages == (std::vector<seq_t>{7, 8}));
}

BOOST_AUTO_TEST_CASE(a_token_does_not_go_to_whom_only_says_to_be_its_deployment) {
  const std::string deployment(16, 'd');
  const std::string token(limits::token_bytes, 't');
  temp_dir dir;
  pretender server{deployment};
  const address at{"127.0.0.1", server.port()};
  auto tokens = std::make_shared<client::token_store>(
    client::token_store::owner{dir.path(), "ada", "cli", {at}});
  tokens->accepted({{"node.example.org", 7710}, deployment}, token);
  {
    client::client ada{context, {.nodes = {at}, .name = "ada", .tokens = tokens}, heard};
    ada.start();
    wait("she needs a password", [&] { return heard.refused; });
  }
  BOOST_TEST(server.was_asked_for_a_proof);
  BOOST_TEST(!server.got_the_token);
  BOOST_TEST(tokens->tokens_for({{"node.example.org", 7710}, deployment}).size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_program_that_was_written_for_the_first_release_works) {
  auto ada = import_person(node, "ada");
  temp_dir place; // For its token.
  child_process bot{
    {"/bin/sh", "-c", "cd \"$0\" && exec \"$@\"", place.path().string(), RELEASED_BOT, "ada"},
    {"PARLEY_PORT=" + std::to_string(node.port())}};
  BOOST_TEST(text_of(*ada.message()) == "hello");
  ada.text_stored("hellobot", "hi there");
  BOOST_TEST(text_of(*ada.message()) == "you said: hi there");
}

BOOST_AUTO_TEST_CASE(a_download_is_what_was_sent_whatever_was_left_of_another_one) {
  register_person(node, "ada");
  register_person(node, "bob");
  temp_dir dir;
  auto path = dir.path() / "table";
  const std::string table(200'000, 'a');
  std::ofstream{path} << table;
  client::client ada{context, options_of("ada"), heard};
  ada.start();
  std::optional<conversation_id> where;
  ada.upload(path, [&](const wire::error& error, const file_ref& file) {
    BOOST_TEST((error.code == ec::none));
    wire::content_extra extra{wire::file{"table", {}, file.size, file.hash_bytes()}};
    where =
      ada.send_to("bob", {{}, {}, std::make_shared<const wire::content_extra>(extra)}).conversation;
  });
  wait("it is sent", [&] { return where && ada.unanswered() == 0; });
  for (auto& left : {std::string(300'000, 'a'), std::string(100'000, 'b')}) {
    std::ofstream{dir.path() / "copy.part"} << left;
    std::optional<ec> done;
    ada.download(*where, 1, dir.path() / "copy",
                 [&](const wire::error& error, const file_ref&) { done = error.code; });
    wait("it is there", [&] { return done.has_value(); });
    BOOST_TEST((*done == ec::none));
    std::ifstream in{dir.path() / "copy"};
    BOOST_TEST((std::string{std::istreambuf_iterator<char>{in}, {}} == table));
  }
}

BOOST_AUTO_TEST_CASE(a_long_wait_is_handed_over_and_a_short_one_is_waited_out) {
  register_person(node, "bob");
  auto ada = import_person(node, "ada");
  auto room = ada.ask<wire::change>(wire::create_room{1, "room", {"bob"}})->room;
  auto slow = [&](uint32_t seconds) {
    ada.ask<wire::change>(
      wire::change_room{.room = room, .what = wire::room_change::slow, .seconds = seconds});
  };
  slow(3600);
  client::client bob{context, options_of("bob"), heard};
  bob.start();
  for (auto text : {"one", "two", "three"})
    bob.send(room, {{}, text});
  wait("all are answered", [&] { return bob.unacknowledged() == 0; });
  BOOST_TEST(bob.has_feature(wire::feature_safety));
  BOOST_TEST(heard.sent.size() == 1u);
  BOOST_TEST((heard.not_sent == std::vector{ec::too_fast, ec::too_fast}));
  slow(1);
  for (auto text : {"four", "five"})
    bob.send(room, {{}, text});
  wait("both are stored", [&] { return heard.sent.size() == 3; });
}

BOOST_AUTO_TEST_CASE(a_message_grows_across_a_broken_line_and_one_that_is_let_go_is_interrupted) {
  register_person(node, "ada");
  register_person(node, "bob");
  listener read;
  auto in_json = options_of("bob");
  in_json.json = true;
  client::client ada{context, options_of("ada"), heard};
  client::client bob{context, in_json, read};
  ada.start();
  auto answer = ada.grow_to("bob");
  answer.append("Let");
  wait("it grows", [&] { return heard.growing == "Let"; });
  bob.start();
  wait("bob has what came before him", [&] { return read.growing == "Let"; });
  ada.interrupt();
  answer.append(" me");
  ada.send_to("bob", {{}, "between"});
  wait("it goes on", [&] { return read.growing == "Let me" && heard.sent.size() == 1; });
  answer.finish();
  wait("it is stored", [&] { return heard.sent.size() == 2 && read.messages.size() == 2; });
  BOOST_TEST((read.growing.empty() && read.interrupted == 0));
  BOOST_TEST((answer.append("!") == ec::too_late));
  ada.grow_to("bob").append("half");
  wait("the other one is interrupted", [&] { return read.interrupted == 1; });
}

BOOST_AUTO_TEST_CASE(who_is_out_of_a_room_recalls_without_learning_a_place) {
  register_person(node, "bob");
  auto ada = import_person(node, "ada");
  auto room = ada.ask<wire::change>(wire::create_room{1, "room", {"bob"}})->room;
  client::client bob{context, options_of("bob"), heard};
  bob.start();
  bob.send(room, {{}, "regretted"});
  wait("it is stored", [&] { return heard.sent.size() == 1; });
  ada.ask<wire::change>(wire::kick{room, {"bob"}});
  bob.recall(room, heard.sent[0]);
  wait("it is recalled", [&] { return heard.sent.size() == 2; });
  BOOST_TEST(heard.sent[1] == 0u);
  BOOST_TEST(bob.unacknowledged() == 0u);
}

BOOST_AUTO_TEST_CASE(threads_pins_and_marks_have_functions) {
  register_person(node, "ada");
  client::client ada{context, options_of("ada"), heard};
  ada.start();
  auto room = answer_to<wire::change>([&](auto done) {
                ada.request<wire::change>(wire::create_room{1, "room", {}}, done);
              }).room;
  ada.send(room, {{}, "lunch?"});
  wait("it is stored", [&] { return heard.sent.size() == 1; });
  auto root = heard.sent[0];
  auto reply = ada.grow_in_thread(room, root);
  reply.append("yes");
  reply.finish();
  wait("the reply is stored", [&] { return heard.sent.size() == 2; });
  BOOST_TEST(
    answer_to<wire::threads_page>([&](auto done) { ada.threads({room}, done); }).threads.at(0).last
    == heard.sent[1]);
  BOOST_TEST(!answer_to<wire::thread>([&](auto done) {
                ada.follow_thread(room, root, false, done);
              }).following);
  BOOST_TEST(
    answer_to<wire::change>([&](auto done) { ada.pin_message(room, root, true, done); }).seq
    == heard.sent[1] + 1);
  BOOST_TEST(
    answer_to<wire::conversation>([&](auto done) { ada.mark_unread(room, root, done); }).unread_from
    == root);
}

BOOST_AUTO_TEST_CASE(a_push_token_is_set_and_removed) {
  ctl_json(node,
           {"push", "add", "web", "--web", "mailto:ops@example.org", "--host", "localhost:1"});
  register_person(node, "ada");
  client::client ada{context, options_of("ada"), heard};
  ada.start();
  auto is_registered_after = [&](const wire::set_push& x) {
    return answer_to<wire::push_state>([&](auto done) { ada.set_push(x, done); })
      .apps.at(0)
      .registered;
  };
  auto point = "BA" + std::string(85, 'A');
  BOOST_TEST(is_registered_after(
    {.app = "web", .subscription = {"https://localhost:1/a", {point, std::string(22, 'A')}}}));
  BOOST_TEST(!is_registered_after({}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
