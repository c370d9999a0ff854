#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/session/login_attempts.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// How a session watches a room. A member gets no records that way.
enum class watch_mode : uint8_t { none, asking, member, stream };

/// What a session needs of its connection and its node. An actor carries it out, or a simulation.
class session_host {
public:
  using time = std::chrono::microseconds;

  virtual ~session_host() = default;

  virtual time now() const = 0;
  virtual time_us wall_time() const = 0;

  // The connection.
  virtual void write(std::string_view bytes) = 0;
  virtual void flush() = 0;
  virtual size_t unread() const = 0; ///< Bytes written that the client has not taken.
  virtual void read(bool yes) = 0;   ///< Goes on reading, or stops for a while; then comes a tick.
  virtual void close(ec why) = 0;
  virtual void close_soon(ec why) = 0; ///< What still comes is thrown away until then.

  /// To rooms and inboxes.
  virtual void carry(actions&& what) = 0;

  virtual bool asks_who_is_silent() const = 0; ///< In its own way: no frame is needed.

  /// Whether requests come over HTTP: then it looks after time itself, and more than a write
  /// follows from an answer.
  virtual bool speaks_http() const {
    return false;
  }

  /// Returns false while this node knows no leader of the shard.
  virtual bool has_leader(shard_id) const {
    return true;
  }

  /// Unless the mode is `none`, the session gets the room's watch_news as parcels.
  virtual void set_watch(conversation_id, watch_mode) {}

  // Logins by token of this thread, a few at a time (turnstile.hpp).
  virtual bool enter_logins(shard_id of) = 0;
  virtual void leave_logins(shard_id of) = 0;

  // Where clients reach other nodes.
  virtual uint64_t client_addresses_changed() const = 0;
  virtual std::vector<std::string> other_client_addresses(user_id user) const = 0;
  virtual std::string home_of(user_id user) const = 0;

  // For operators.
  virtual void audit(const login_attempts::line& x) = 0;
  virtual bool traces() const = 0;
  virtual void trace_request(const request& x) = 0;
  virtual void trace_answer(uint64_t request, ec outcome) = 0;
  virtual void say_closed(ec why) = 0; ///< Something went wrong.

  /// Returns true if the answer will be delivered again once the audit log is written.
  virtual bool holds_for_audit(const outgoing&) {
    return false;
  }
};

} // namespace parley::core
