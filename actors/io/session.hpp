#pragma once

#include "actors/core/session/session.hpp"
#include "actors/core/web/web_connection.hpp"
#include "actors/directory.hpp"

#include <caf/io/typed_broker.hpp>
#include <caf/stateful_actor.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace parley {

/// One client connection. core::session decides, this carries.
///
/// Lifecycle: forked by the listener, runs in the I/O thread of that, dies with its connection. The
/// user's inbox is told (`detach`); what was pushed and not acknowledged waits in the mailbox.
struct session_state : parcel_sink, core::session_host {
  static constexpr const char* name = "session";

  explicit session_state(observed<session_actor::broker_base>* self_ptr) : self(self_ptr) {
    // nop
  }

  ~session_state() override;

  void start(caf::io::connection_handle connection, directory_ptr directory, size_t thread,
             bool behind_proxy);
  void receive(std::string_view bytes);
  void deliver(parcel& x);
  void step(tick x);
  void step(const unsure& x);
  void finish();
  void end();

  // For the outgoing router.
  bool take(parcel& x) override {
    return core->take(x);
  }

  bool log_in_now() override {
    return core->log_in_now();
  }

  actor_info show() const override;
  facts describe() const override;
  void describe_stall(caf::mailbox_element&, core::stall& out) const;

  // What the core wants done.
  time now() const override;
  time_us wall_time() const override;
  void set_watch(conversation_id room, core::watch_mode mode) override;
  void write(std::string_view bytes) override;
  void flush() override;
  size_t unread() const override;
  void read(bool yes) override;
  void close(ec why) override;
  void close_soon(ec why) override;
  bool asks_who_is_silent() const override;
  bool speaks_http() const override;
  void carry(actions&& what) override;
  bool enter_logins(shard_id of) override;
  void leave_logins(shard_id of) override;
  uint64_t client_addresses_changed() const override;
  std::vector<std::string> other_client_addresses(user_id user) const override;
  std::string home_of(user_id user) const override;
  bool has_leader(shard_id x) const override;
  void audit(const core::login_attempts::line& x) override;
  bool holds_for_audit(const outgoing& answer) override;
  bool traces() const override;
  void trace_request(const request& x) override;
  void trace_answer(uint64_t request, ec outcome) override;
  void say_closed(ec why) override;

  observed<session_actor::broker_base>* self;
  std::optional<core::session> core;

private:
  void hand_to_screener(actions& what);
  void serve_web(bool goes_on, std::vector<char> frames);
  void report_http_answers();
  void follow_answers();
  void go_on_soon();
  void come_from(const std::string& address);
  void refuse(time after);
  void pass_on(std::string_view frames);
  void say_why(ec why);
  peer_book::kind_of_address addresses() const;
  io_thread& thread() const;
  std::string from() const;
  std::string_view user() const;

  caf::io::connection_handle connection_;
  std::vector<char>* unsent_ = nullptr; ///< Of the connection, while it is open.
  caf::io::scribe* scribe_ = nullptr;   ///< The same.
  directory_ptr dir_;
  session_id id_;
  core::address_limits::entry* address_ = nullptr;
  std::unique_ptr<core::web_connection> web_; ///< None: the client speaks frames over TCP.
  bool silent_ = true;                        ///< The client has said nothing yet.
  bool surplus_ = false;                      ///< The node had all the connections that it takes.
  bool behind_proxy_ = false;                 ///< It must speak HTTP.
  bool reads_ = true;                         ///< As far as the web connection can work on it.
  std::chrono::milliseconds patience_{};      ///< Until the client is likely to have read more ...
  time look_at_{};                            ///< ... and when that is.
};

/// Forked by the listener.
session_actor::behavior_type session(broker_of<session_actor, session_state> self,
                                     caf::io::connection_handle connection, directory_ptr dir,
                                     size_t thread, bool behind_proxy);

} // namespace parley
