#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "tools/client/client.hpp"
#include "tools/client/token_store.hpp"

#include <asio/executor_work_guard.hpp>
#include <asio/post.hpp>
#include <nlohmann/json.hpp>

#include <iostream>
#include <map>
#include <optional>
#include <thread>
#include <utility>

// Lets the conformance suite drive the C++ library (tests/clients/README.md).

using namespace parley;
using nlohmann::json;

namespace {

void say(const json& line) {
  std::cout << line << '\n' << std::flush;
}

void succeed(int id, json result = json::object()) {
  say({{"id", id}, {"ok", std::move(result)}});
}

void fail(int id, const wire::error& why) {
  say({{"id", id}, {"error", {{"code", name_of(why.code)}, {"text", why.text}}}});
}

/// The store has the device's token, and nothing else.
client::options options_of(const json& x) {
  auto url = x.at("url").get<std::string>();
  client::options how{.nodes = parse_addresses(url.substr(url.find("//") + 2)),
                      .name = x.at("user"),
                      .jwt = x.at("jwt"),
                      .json = true};
  how.tokens = std::make_shared<client::token_store>(
    client::token_store::owner{x.at("store").get<std::string>(), how.name, "adapter", how.nodes});
  return how;
}

class chat final : client::events {
public:
  chat(asio::io_context& context, const client::options& how)
      : user_(user_of(how.name)), self_(context, how, *this) {
    self_.start();
  }

  void run(int id, const std::string& command, const json& x) {
    auto to = x.value("to", "");
    auto is_name = to.starts_with('@');
    if (command == "send" || command == "edit" || command == "recall" || command == "react") {
      auto sending = enqueue(command, to, x);
      if (sending.code != ec::none)
        return fail(id, wire::make_error(sending.code));
      sends_[{sending.conversation, sending.counter}] = id;
      say({{"id", id}, {"queued", true}});
    } else if (command == "request") {
      request(id, x.at("name"), x.at("fields"));
    } else if (command == "grow") {
      auto reply_to = x.value("reply_to", seq_t{});
      writer_ =
        is_name ? self_.grow_to(to.substr(1), reply_to) : self_.grow(conversation_of(to), reply_to);
      sends_[{writer_.conversation(), writer_.counter()}] = id;
    } else if (command == "piece") {
      if (!x.contains("text"))
        writer_.finish();
      else if (auto code = writer_.append(x.at("text").get<std::string>()); code != ec::none)
        return fail(id, wire::make_error(code));
      succeed(id);
    } else if (command == "growing") {
      auto texts = json::array();
      for (auto& [key, text] : growing_)
        if (key.first == conversation_of(to))
          texts.push_back(text);
      succeed(id, {{"texts", texts}});
    } else {
      fail(id, wire::make_error(ec::unsupported));
    }
  }

private:
  /// A conversation and a counter.
  using message_key = std::pair<conversation_id, uint64_t>;

  conversation_id conversation_of(const std::string& to) const {
    return to.starts_with('@') ? direct_conversation(user_, user_of(to.substr(1)))
                               : parse_hex<conversation_id>(to).value();
  }

  client::sending enqueue(const std::string& command, const std::string& to, const json& x) {
    auto text = x.value("text", "");
    wire::content content{{}, text};
    if (command == "edit")
      return self_.edit(conversation_of(to), x.at("seq"), content);
    if (command == "recall")
      return self_.recall(conversation_of(to), x.at("seq"));
    if (command == "react")
      return self_.react(conversation_of(to), x.at("seq"), x.value("reaction", ""));
    if (x.contains("reply_to") || x.contains("thread"))
      content.extra = std::make_shared<wire::content_extra>(wire::content_extra{
        .reply_to = x.value("reply_to", seq_t{}), .thread = x.value("thread", seq_t{})});
    return to.starts_with('@') ? self_.send_to(to.substr(1), content)
                               : self_.send(conversation_of(to), content);
  }

  /// The library's requests have types, so the adapter knows only those that scenarios send.
  void request(int id, const std::string& name, const json& fields) {
    auto answer = [id](const wire::error& why, const auto&) {
      why.code == ec::none ? succeed(id) : fail(id, why);
    };
    auto title = fields.value("title", "");
    auto text = fields.value("text", "");
    if (name == "ping")
      self_.request<wire::pong>(wire::ping{}, answer);
    else if (name == "history")
      self_.request<wire::history_page>(
        wire::read_history{conversation_of(fields.at("conversation"))}, answer);
    else if (name == "create_room")
      self_.request<wire::change>(wire::create_room{.nonce = random_number(),
                                                    .title = title,
                                                    .members = {},
                                                    .sealed = fields.value("sealed", false)},
                                  answer);
    else if (name == "search")
      self_.search({conversation_of(fields.at("conversation")), text}, answer);
    else if (name == "change_contact")
      self_.change_contact(fields.value("name", ""), wire::contact_change::request, text, answer);
    else
      fail(id, wire::make_error(ec::unsupported));
  }

  void on_session(const wire::session&) override {
    may_log_in_anew_ = true;
    say({{"state", {{"name", "online"}}}});
  }

  void on_offline(std::string_view, std::chrono::milliseconds) override {
    say({{"state", {{"name", "offline"}}}});
  }

  /// The library stops when a node refuses its token, and takes the JWT at the next start.
  void on_refused(const wire::error& why) override {
    if (why.code == ec::wrong_credentials && std::exchange(may_log_in_anew_, false))
      return self_.start();
    say({{"state", {{"name", "refused"}, {"code", name_of(why.code)}}}});
  }

  void on_message(const wire::message& x) override {
    if (auto content = std::get_if<wire::content>(&x.body))
      say({{"message",
            {{"conversation", in_hex(x.conversation)},
             {"seq", x.seq},
             {"sender", x.sender_name},
             {"text", content->body}}}});
  }

  void on_live(const wire::message& x) override {
    if (x.device != self_.device())
      on_message(x);
  }

  void on_sent(const client::sent_message& x) override {
    succeed(sends_.extract({x.conversation, x.counter}).mapped(),
            {{"conversation", in_hex(x.conversation)}, {"seq", x.seq}});
  }

  void on_send_refused(conversation_id to, uint64_t counter, const wire::error& why) override {
    fail(sends_.extract({to, counter}).mapped(), why);
  }

  void on_growing(const client::growing_text& x, std::string_view) override {
    growing_[{x.conversation, x.counter}] = x.text;
  }

  void on_growing_over(const client::growing_text& x) override {
    growing_.erase({x.conversation, x.counter});
  }

  user_id user_;
  client::client self_;
  client::growing_message writer_;
  std::map<message_key, int> sends_; ///< The ids of the commands that wait for an outcome.
  std::map<message_key, std::string> growing_;
  bool may_log_in_anew_ = true;
};

void obey(asio::io_context& context, std::optional<chat>& open, json line) {
  int id = line.at("id");
  line.erase("id");
  auto command = line.begin();
  if (command.key() == "open")
    open.emplace(context, options_of(*command));
  else if (command.key() == "close")
    open.reset();
  else
    return open.value().run(id, command.key(), *command);
  succeed(id);
}

} // namespace

int main() {
  say({{"adapter", {{"name", "C++"}, {"features", json::array({"grow", "growing"})}}}});
  std::cin.tie(nullptr); // Or the reading thread would flush the other one's output.
  asio::io_context context;
  auto work = asio::make_work_guard(context);
  std::optional<chat> open;
  std::jthread input{[&context, &open] {
    for (std::string line; std::getline(std::cin, line);)
      asio::post(context, [&context, &open, line] { obey(context, open, json::parse(line)); });
    asio::post(context, [&context] { context.stop(); });
  }};
  context.run();
}
