#pragma once

#include "schema/identity.hpp"
#include "schema/ids.hpp"
#include "schema/record.hpp"
#include "schema/rights.hpp"
#include "schema/wire.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace parley {

/// Whether a connection is gone, for what it left behind in this process. A copy is of
/// a connection of its own.
class disconnected {
public:
  disconnected() = default;
  disconnected(const disconnected&) noexcept {}
  disconnected& operator=(const disconnected&) noexcept {
    return *this;
  }

  void leave() const noexcept {
    gone_ = true;
  }

  bool gone() const noexcept {
    return gone_;
  }

private:
  mutable std::atomic<bool> gone_{false};
};

/// What the before-send hook has answered.
enum class verdict : uint8_t { none, allowed, refused, replaced };

/// How a caller has authenticated. `access/access_table.hpp` says what each kind may send.
enum class caller_kind : uint8_t {
  anonymous,      ///< Not logged in.
  user,           ///< A person.
  file_ticket,    ///< The holder of a link to one file or profile.
  service_token,  ///< A service account without an API key.
  api_key,        ///< A service account, limited to the scopes of its key.
  acting_backend, ///< A service that acts for a user (`Parley-As`).
  viewer,         ///< The holder of a viewer token. `user` is the service that has issued it.
};

/// The connection that asks and the user it is logged in as.
struct origin {
  session_id session{};
  user_id user{};
  device_id device{};
  record::role role = record::role::person;
  std::string name{};
  bool quiet = false; ///< Sends requests only: the inbox does not know the connection.
  parley::scopes scopes = scope::none;     ///< Those of an API key, or of an acting backend.
  std::string actor{};                     ///< Name of the service that asks for the user.
  wire::cursor file{};                     ///< All that may be read, if there is one.
  std::string address{};                   ///< Of a connection that is not logged in yet.
  parley::verdict verdict = verdict::none; ///< On the one request that comes with this origin ...
  std::string refusal{};                   ///< ... and its words for the sender.
  disconnected end{};
  std::string key{};     ///< The name of the API key, if the service or the actor came with one.
  bool confined = false; ///< The user reaches nobody outside what a backend has opened.
  std::chrono::microseconds lasts{}; ///< After a short token: how long the login holds.
  std::string tenant{}; ///< Nothing of another one exists for it. Before a login: the one it names.
  bool bound = false;   ///< The service, or the one that acts, belongs to that tenant.
  right_set denied = 0; ///< The rights that the user lacks.
  std::string replacement{}; ///< The hook's text, if its verdict is `replaced`.
  uint64_t token = 0;        ///< The fingerprint of the credential (access/caller.hpp).
  uint64_t signer = 0;       ///< The name of the cluster key behind its tickets, if there is one.
  caller_kind kind = caller_kind::anonymous;
  bool row_updates = false; ///< These four are as in wire::login.
  bool compact = false;
  bool profiles = false;
  uint32_t max_backlog = 0;
  bool moderator = false;                      ///< Of the watchable rooms of the tenant.
  std::vector<conversation_id> viewed_rooms{}; ///< Those that a viewer token names.
  seq_t watching_since = 0; ///< The connection watches the request's room from this seq on.
  parley::grant grant{};    ///< The login ends with it. That of an API key names its own issuer.
  bool remote = false;      ///< It registers, and is no direct caller on loopback.

  bool lacks(user_right x) const noexcept {
    return ((denied | (confined ? denied_to_confined : 0)) & set_of(x)) != 0;
  }

  /// Returns the words of the refusal for a user who lacks the right.
  std::string lack_of(user_right x) const {
    auto is_cause = confined && ((denied_to_confined | withheld_from_confined) & set_of(x)) != 0;
    return (is_cause ? "as a confined user " : "") + parley::lack_of(user_rights, x);
  }

  bool is_service() const noexcept {
    return kind == caller_kind::service_token || kind == caller_kind::api_key;
  }

  /// Whether this is a service that came with an API key, which has that scope.
  bool is_backend_with(parley::scopes needed) const noexcept {
    return kind == caller_kind::api_key && (scopes & needed) != 0;
  }

  /// Whether this is a service, or one acts for the user.
  bool is_trusted() const noexcept {
    return is_service() || kind == caller_kind::acting_backend;
  }

  /// Under which it sends. Who is quiet names what they send, others count it: of one device the
  /// two must not mix.
  device_id sender() const noexcept {
    return quiet ? device_id{~device.value} : device;
  }
};

/// The sender() of a quiet origin without a device. Only a scheduled message has it, and its
/// counter is derived from its scheduled id and its due time.
inline constexpr device_id scheduler_device{~uint64_t{0}};

/// What the node does in somebody's name, without a connection.
inline origin on_behalf_of(std::string_view name, std::string_view tenant = {}) {
  auto is_service = name == service_name;
  return {.user = user_of(name),
          .role = is_service ? record::role::service : record::role::person,
          .name = std::string{name},
          .tenant = std::string{tenant},
          .kind = is_service ? caller_kind::service_token : caller_kind::user};
}

using origin_ptr = std::shared_ptr<const origin>;

} // namespace parley
