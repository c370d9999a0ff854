#pragma once

#include "schema/wire.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/transfer/blocking_link.hpp"
#include "tools/parleyctl/transfer/node_list.hpp"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace parley::ctl::transfer {

/// The node refused a request, and a repeat would not help or has not helped.
struct refused : command_failed {
  explicit refused(const wire::error& x);

  ec code;
  std::optional<std::chrono::milliseconds> pause; ///< After which a repeat may succeed.
};

/// An answer, and the bytes that its views point into.
template <class Body>
struct answer : Body {
  frame source;
};

/// A service's session at the client port, for one thread at a time. It connects when it is first
/// asked. It repeats a request after a retryable refusal or a lost connection, at another node if
/// need be, so all requests must be idempotent.
class node_session {
public:
  node_session(asio::io_context& context, const node_access& how, node_list& nodes)
      : context_(context), how_(how), nodes_(nodes) {
    // nop
  }

  /// Asks as the service, or for `user`. Throws refused, or command_failed with `no_answer`.
  template <class Body>
  answer<Body> ask(const wire::client_body& request, std::string_view user = {}) {
    return unpack<Body>(insist(request, user));
  }

  /// The same as the service, but returns nothing if the API key may not ask that.
  template <class Body>
  std::optional<answer<Body>> ask_if_allowed(const wire::client_body& request) {
    try {
      return ask<Body>(request);
    } catch (const refused& why) {
      if (why.code != ec::forbidden)
        throw;
      return std::nullopt;
    }
  }

  /// While it exists and `is_wanted`, the session works in no tenant.
  class outside {
  public:
    explicit outside(node_session& of, bool is_wanted = true) : of_(of) {
      of_.work_outside(is_wanted);
    }

    ~outside() {
      of_.work_outside(false);
    }

    outside(const outside&) = delete;
    outside& operator=(const outside&) = delete;

  private:
    node_session& of_;
  };

  /// Returns true if the last node that was reached has the feature `policy`.
  bool has_policy() const noexcept {
    return has_policy_;
  }

  /// The same for the feature `additions`.
  bool has_additions() const noexcept {
    return has_additions_;
  }

  /// The node's clock at the last login.
  time_us login_time() const noexcept {
    return login_time_;
  }

private:
  template <class Body>
  static answer<Body> unpack(const frame& bytes) {
    auto body = decode(bytes);
    if (!std::holds_alternative<Body>(body))
      throw command_failed{failed, "the node's answer does not fit the request"};
    return {std::get<Body>(std::move(body)), bytes};
  }

  static wire::server_body decode(const frame& bytes);

  frame insist(const wire::client_body& request, std::string_view user);
  frame exchange(const wire::client_body& request);
  void connect();
  void demand_proof();
  void become(std::string_view user);
  void work_outside(bool x) noexcept;
  bool leave_node();

  asio::io_context& context_;
  const node_access& how_;
  node_list& nodes_;
  address node_;
  std::unique_ptr<blocking_link> link_;
  bool greeted_ = false;
  bool has_policy_ = false;
  bool has_additions_ = false;
  bool is_outside_ = false;
  std::optional<std::string> user_; ///< Whose requests these are; empty: the service's.
  time_us login_time_ = 0;
};

} // namespace parley::ctl::transfer
