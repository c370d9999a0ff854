#pragma once

#include "actors/core/session/session_host.hpp"

#include <map>
#include <string>
#include <vector>

namespace parley::testing {

/// A connection and a node that do as they are told, and write it down.
struct session_notes final : core::session_host {
  time clock = std::chrono::hours{1};
  std::string written;
  size_t left_unread = 0;
  bool reads = true;
  bool closed = false;
  ec closed_for = ec::none;
  bool logins_full = false;
  bool is_http = false;
  bool is_led = true;
  actions out;
  std::map<conversation_id, core::watch_mode> watches;

  time now() const override {
    return clock;
  }

  time_us wall_time() const override {
    return clock.count();
  }

  void write(std::string_view bytes) override {
    written += bytes;
  }

  void flush() override {
    // All is written at once.
  }

  size_t unread() const override {
    return left_unread;
  }

  void read(bool yes) override {
    reads = yes;
  }

  void close(ec) override {
    closed = true;
  }

  bool asks_who_is_silent() const override {
    return false;
  }

  void close_soon(ec why) override {
    closed = true;
    closed_for = why;
  }

  void carry(actions&& what) override {
    for (auto& x : what.rooms)
      out.rooms.push_back(std::move(x));
    for (auto& x : what.inboxes)
      out.inboxes.push_back(std::move(x));
  }

  bool speaks_http() const override {
    return is_http;
  }

  bool has_leader(shard_id) const override {
    return is_led;
  }

  void set_watch(conversation_id room, core::watch_mode mode) override {
    watches[room] = mode;
  }

  bool enter_logins(shard_id) override {
    return !logins_full;
  }

  void leave_logins(shard_id) override {
    // Nobody waits.
  }

  uint64_t client_addresses_changed() const override {
    return 0;
  }

  std::vector<std::string> other_client_addresses(user_id) const override {
    return {"192.0.2.2:7878"};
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
};

} // namespace parley::testing
