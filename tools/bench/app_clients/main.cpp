// The load generator for the workloads `backend` and `everything` of apps.py.
//
//   bench-apps ADDRESS TOKENS backend KEY    a backend sends to each user by HTTP
//   bench-apps ADDRESS TOKENS pairs CA-FILE  half of the users send over TLS, and the others read
//
// Each line of the file TOKENS has a user's name and token. Each line of standard input starts a
// round, and has the number of messages per chat and the milliseconds between them. The program
// prints "done" when all have arrived.

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "tools/bench/app_clients/backend.hpp"
#include "tools/bench/app_clients/texts.hpp"
#include "tools/client/client.hpp"

#include <asio/steady_timer.hpp>

#include <deque>
#include <fstream>
#include <iostream>

namespace parley::bench {

namespace {

using std::chrono::milliseconds;

void require_success(const wire::error& x) {
  if (x.code != ec::none)
    throw std::runtime_error{"the node has rejected a request: " + std::string{x.text}};
}

struct device final : client::events {
  device(asio::io_context& context, const client::options& how)
      : name(how.name), timer(context), connection(context, how, *this) {
    connection.start();
    while (!is_online)
      context.run_one();
  }

  void on_session(const wire::session&) override {
    is_online = true;
  }

  void on_message(const wire::message& x) override {
    receive(x);
  }

  void on_refused(const wire::error& why) override {
    require_success(why);
  }

  void on_send_refused(conversation_id, uint64_t, const wire::error& why) override {
    require_success(why);
  }

  std::string name;
  bool is_online = false;
  std::function<void(const wire::message&)> receive;
  asio::steady_timer timer;
  client::client connection;
};

class load {
public:
  load(client::options how, std::istream& tokens) : node_(how.nodes.at(0)) {
    for (std::string token; tokens >> how.name >> token;) {
      how.token = from_hex(token).value_or("");
      devices_.emplace_back(context_, how);
    }
  }

  void send_by_http(size_t count, const std::string& key) {
    constexpr size_t connections = 32;
    unsent_ = unfinished_ = count * devices_.size();
    for (auto& x : devices_)
      x.receive = [this](const wire::message&) { --unfinished_; };
    for (size_t i = 0; i < connections; ++i)
      post_next(backends_.emplace_back(context_, node_, key));
    finish();
  }

  void talk_in_pairs(size_t count, milliseconds pause) {
    auto pairs = unfinished_ = devices_.size() / 2;
    pause_ = pause;
    for (size_t i = 0; i < pairs; ++i) {
      devices_[i].timer.expires_after(std::chrono::microseconds{pause} * i / pairs);
      talk(devices_[i], devices_[pairs + i], count);
    }
    finish();
  }

private:
  void post_next(backend& sender) {
    if (unsent_ != 0)
      sender.send(devices_[--unsent_ % devices_.size()].name, texts_.next(),
                  [this, &sender] { post_next(sender); });
  }

  /// Every fifth message is a reply in a thread. The next one waits for the reader's read mark.
  void talk(device& writer, device& reader, size_t count) {
    if (count == 0) {
      --unfinished_;
      return;
    }
    writer.timer.async_wait([this, &writer, &reader, count](std::error_code) {
      auto text = texts_.next();
      wire::content what{{}, text};
      if (count % 5 == 0)
        what.extra = std::make_shared<wire::content_extra>(wire::content_extra{.thread = 1});
      writer.connection.send_to(reader.name, what);
      writer.timer.expires_after(pause_);
    });
    reader.receive = [this, &writer, &reader, count](const wire::message& x) {
      reader.connection.request<wire::conversation>(
        wire::read{{x.conversation, x.seq}},
        [this, &writer, &reader, count](const wire::error& error, const wire::conversation&) {
          require_success(error);
          talk(writer, reader, count - 1);
        });
    };
  }

  void finish() {
    constexpr milliseconds for_last_acks{200};
    while (unfinished_ != 0)
      context_.run_one();
    context_.run_for(for_last_acks);
  }

  asio::io_context context_{1};
  address node_;
  text_source texts_;
  std::deque<device> devices_;
  std::deque<backend> backends_;
  milliseconds pause_{};
  size_t unsent_ = 0;
  size_t unfinished_ = 0;
};

void run(const std::vector<std::string>& arguments) {
  if (arguments.size() != 4)
    throw std::runtime_error{"usage: bench-apps ADDRESS TOKENS (backend KEY | pairs CA-FILE)"};
  auto is_backend = arguments[2] == "backend";
  client::options how{.nodes = parse_addresses(arguments[0], client_port),
                      .websocket = true,
                      .json = true,
                      .gather_acks = true};
  if (!is_backend)
    if (auto trusted = core::tls_context::trust(arguments[3], how.tls); !trusted.ok())
      throw std::runtime_error{trusted.text};
  std::ifstream tokens{arguments[1]};
  load users{how, tokens};
  for (size_t count = 0, pause = 0; std::cin >> count >> pause;) {
    if (is_backend)
      users.send_by_http(count, arguments[3]);
    else
      users.talk_in_pairs(count, milliseconds{pause});
    std::cout << "done\n" << std::flush;
  }
}

} // namespace

} // namespace parley::bench

int main(int argc, char** argv) {
  try {
    parley::bench::run({argv + 1, argv + argc});
  } catch (const std::exception& error) {
    std::cerr << "bench-apps: " << error.what() << '\n';
    return 1;
  }
}
