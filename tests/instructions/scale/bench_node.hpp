#pragma once

#include "schema/limits/logins.hpp"
#include "tests/actors/client_fixture.hpp"

#include <random>
#include <stdexcept>
#include <string>

namespace parley::scale {

using namespace std::chrono_literals;

inline void must(const status& x) {
  if (!x.ok())
    throw std::runtime_error(x.text);
}

inline void expect(bool fact, const std::string& what) {
  if (!fact)
    throw std::runtime_error("expected: " + what);
}

/// All names have eight bytes, so that one can replace another in an encoded row.
inline std::string user_name(size_t group, size_t member) {
  return "u" + std::to_string(10'000'000 + group * 1000 + member).substr(1);
}

inline const std::string token_of_all(limits::token_bytes, 't');

/// A node without sockets under virtual time, and its clients, which are numbered from 0.
struct bench_node : client_fixture {
  explicit bench_node(std::shared_ptr<store> rows)
      : client_fixture(std::move(rows), node_id{1}, 1) {
    dir->agreed_format = record::format_version;
    dir->address_limits.rule({1'000'000, true}); // All clients have one address.
    lead();
  }

  static caf::io::connection_handle line(size_t client) {
    return caf::io::connection_handle::from_int(static_cast<int64_t>(client + 1));
  }

  /// The node handles it at the next run().
  void post(size_t client, wire::client_body what, bool wants_answer = true) {
    auto encoded = wire::encode(wire::client_frame{wants_answer ? ++asked : 0, std::move(what)});
    network.virtual_send(line(client), {encoded.bytes().begin(), encoded.bytes().end()});
  }

  void post_login(size_t client, const std::string& name) {
    post(client, wire::hello{});
    post(client, wire::login{name, {}, token_of_all, {}});
  }

  void post_text(size_t client, conversation_id room, const std::string& peer) {
    std::string words(128, ' ');
    for (auto& x : words)
      x = static_cast<char>('a' + random() % 26);
    post(client, wire::send{room, peer, ++counter, 0, {{}, words}});
  }

  /// Acknowledges messages and answers pings. Any refusal ends the benchmark.
  void receive(size_t client) {
    if (network.output_buffer(line(client)).empty())
      return;
    for (auto& bytes : heard(line(client))) {
      auto got = *wire::decode_server(bytes);
      answered += got.request != 0;
      if (auto error = std::get_if<wire::error>(&got.body))
        must({error->code, std::string{error->text}});
      if (auto end = std::get_if<wire::closing>(&got.body))
        must({end->why.code, std::string{end->why.text}});
      if (auto page = std::get_if<wire::conversations_page>(&got.body))
        listed += page->conversations.size();
      if (std::holds_alternative<wire::ping>(got.body))
        post(client, wire::pong{}, false);
      if (auto message = std::get_if<wire::message>(&got.body)) {
        ++delivered;
        post(client, wire::ack{{{message->conversation, message->seq}}}, false);
      }
    }
  }

  void pass_online(std::chrono::milliseconds time) {
    run();
    for (size_t i = 0; i < connections; ++i)
      receive(i);
    pass(time);
  }

  std::minstd_rand random;
  uint64_t counter = 0;
  uint64_t asked = 0;
  uint64_t answered = 0;
  uint64_t delivered = 0;
  uint64_t listed = 0;
};

} // namespace parley::scale
