#pragma once

#include "actors/core/net/frame_decoder.hpp"
#include "actors/core/session/session.hpp"
#include "actors/core/session/turnstile.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "tests/simulation/server.hpp"
#include "tests/simulation/simulated_shard.hpp"

#include <map>
#include <memory>
#include <string>
#include <utility>

namespace parley::simulation {

inline name name_of(session_id x) {
  return {'s', x.value, 0};
}

inline name name_of_client(session_id x) {
  return {'c', x.value, 0};
}

/// The client connections of a node without sockets: the product's core::session decides, and its
/// bytes go through the node's queue. The client's end says hello and answers pings, as the client
/// library does; all else is for whoever connected.
template <class Node>
class simulated_sessions {
public:
  explicit simulated_sessions(Node& node) : node_(node) {
    commons_.agreed_format = record::format_version;
  }

  void open(session_id id, server::receiver receive) {
    auto from = visitors_.come("127.0.0.1", node_.time().steady);
    all_.emplace(id, std::make_unique<connection>(*this, id, from, std::move(receive)));
    submit(id, wire::encode(wire::client_frame{0, wire::hello{}}));
  }

  /// From the client.
  void submit(session_id id, const frame& bytes) {
    to_session(name_of_client(id), id, [bytes](core::session& x) { x.receive(bytes.bytes()); });
  }

  void close(session_id id) {
    node_.hand(name_of_client(id), name_of(id), [this, id] { end(id); });
  }

  /// What actors/io/outgoing_router.cpp does.
  void deliver(parcel&& x) {
    auto at = all_.find(x.to);
    if (at == all_.end()) {
      if (x.login)
        detach(x.login->user, x.to); // Gone before the answer was there.
      return;
    }
    if (!at->second->core.take(x))
      to_session({'G', 0, 0}, x.to,
                 [x = std::move(x)](core::session& to) mutable { to.deliver(x); });
  }

  template <class Event>
  void tell_all(const Event& what) {
    for (auto& [id, x] : all_)
      to_session({'G', 0, 0}, id, [what](core::session& to) { to.step(what); });
  }

  /// The node dies: clients hear that the connection broke.
  std::map<session_id, server::receiver> crash() {
    auto result = std::exchange(ended_, {});
    for (auto& [id, x] : std::exchange(all_, {}))
      result.emplace(id, std::move(x->receive));
    logins_ = core::turnstile<session_id>{logins_at_once};
    return result;
  }

private:
  static constexpr size_t logins_at_once = 2; // So that some have to wait.

  struct connection final : core::session_host {
    connection(simulated_sessions& all, session_id id, core::address_limits::entry* from,
               server::receiver receive)
        : all(all), id(id), receive(std::move(receive)), core(all.commons_, *this, id, from) {
      // nop
    }

    time now() const override {
      return all.node_.time().steady;
    }

    time_us wall_time() const override {
      return all.node_.time().wall;
    }

    void write(std::string_view bytes) override {
      input.feed(bytes);
    }

    /// Hands what was written to the client.
    void flush() override {
      parcel passed{id, {}, {}, ec::none};
      while (auto bytes = input.next()) {
        auto decoded = *wire::decode_server(*bytes);
        if (std::holds_alternative<wire::welcome>(decoded.body)) {
          continue;
        } else if (std::holds_alternative<wire::ping>(decoded.body)) {
          all.submit(id, wire::encode(wire::client_frame{0, wire::pong{}}));
        } else if (auto why = std::get_if<wire::closing>(&decoded.body)) {
          passed.close = why->why.code;
        } else {
          if (std::holds_alternative<wire::session>(decoded.body))
            passed.login = std::make_shared<const origin>(core.who());
          passed.frames.push_back({decoded.request, std::move(*bytes)});
        }
      }
      if (!passed.frames.empty() || passed.close != ec::none)
        all.node_.hand(
          name_of(id), name_of_client(id),
          [receive = receive, x = std::move(passed)]() mutable { receive(std::move(x)); });
    }

    size_t unread() const override {
      return 0;
    }

    void read(bool) override {
      // The client reads everything at once.
    }

    void close(ec) override {
      all.node_.hand(name_of(id), name_of(id), [all = &all, id = id] { all->end(id); });
    }

    void close_soon(ec why) override {
      close(why);
    }

    bool asks_who_is_silent() const override {
      return false;
    }

    void carry(actions&& what) override {
      all.node_.carry(name_of(id), {}, std::move(what));
    }

    bool enter_logins(shard_id of) override {
      return all.logins_.enter(id, of);
    }

    void leave_logins(shard_id of) override {
      while (auto next = all.logins_.leave(of))
        if (auto at = all.all_.find(*next); at != all.all_.end() && at->second->core.log_in_now())
          return;
    }

    uint64_t client_addresses_changed() const override {
      return 0;
    }

    std::vector<std::string> other_client_addresses(user_id) const override {
      return {};
    }

    std::string home_of(user_id) const override {
      return {};
    }

    void audit(const core::login_attempts::line&) override {
      // Nobody reads it.
    }

    bool traces() const override {
      return false;
    }

    void trace_request(const request&) override {
      // As above.
    }

    void trace_answer(uint64_t, ec) override {
      // As above.
    }

    void say_closed(ec) override {
      // As above.
    }

    simulated_sessions& all;
    session_id id;
    server::receiver receive;
    frame_decoder input{limits::frame_bytes}; ///< Of the client.
    core::session core;
  };

  template <class F>
  void to_session(name from, session_id id, F what) {
    node_.hand(from, name_of(id), [this, id, what = std::move(what)]() mutable {
      if (auto at = all_.find(id); at != all_.end())
        what(at->second->core);
    });
  }

  void end(session_id id) {
    if (auto at = all_.find(id); at != all_.end()) {
      at->second->core.closed();
      ended_.emplace(id, std::move(at->second->receive));
      node_.hand(name_of(id), name_of_client(id), [this, id] { ended_.erase(id); });
      all_.erase(at);
    }
  }

  void detach(user_id from, session_id id) {
    actions out;
    out.inboxes.push_back({from, parley::detach{id}});
    node_.carry({'G', 0, 0}, {}, std::move(out));
  }

  Node& node_;
  core::session_commons commons_;
  core::address_limits visitors_;
  core::turnstile<session_id> logins_{logins_at_once};
  std::map<session_id, std::unique_ptr<connection>> all_;
  std::map<session_id, server::receiver> ended_; ///< Their clients may not have heard of it yet.
};

} // namespace parley::simulation
