#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/logins/login_rules.hpp"
#include "actors/core/inbox/logins/online_sessions.hpp"

#include <functional>
#include <string>
#include <vector>

namespace parley::core {

/// The devices of a user that have a token: which may log in, how long they are remembered, and how
/// the user logs them out.
class known_devices {
public:
  /// Disconnects those of them that are online.
  using disconnect = std::function<void(const std::vector<device_id>&, ec why)>;

  known_devices(inbox_state& state, inbox_io& io, online_sessions& sessions, disconnect drop);

  /// What the operator allows.
  void rule(const login_rules& x) noexcept {
    rules_ = x;
  }

  const login_rules& rules() const noexcept {
    return rules_;
  }

  /// Null if there are too many, and all are online. `token` is new, and so is the device unless it
  /// was named before. `quiet`: it logs in for requests only. `given` is its id, if it has one yet.
  record::device* add(const wire::login& what, bool quiet, std::string& token,
                      device_id given = {});

  /// Notes that a short token has let this device in for requests only, which does not add it.
  void expect(device_id id);

  /// Adds a device that came with a short token, or notes its use. A connection can outlive the end
  /// of its token, so only a device that is expected under the present key is added.
  complaint add_expected(const origin& from);

  /// Gives the device the grant of the short token with which `from` has come. Returns true if that
  /// is worth a write.
  bool note_short_token(record::device& known, const origin& from) const;

  /// Their tokens, and all short ones, are worth nothing once this is durable.
  effect forget(const std::vector<device_id>& which);
  effect forget_all();

  /// Takes over what a login says of its device, and returns whether that is news. `shows_library`
  /// is set if the login shows how the holder of the device's own token makes its tickets.
  static bool describe(record::device& known, const wire::login& what, bool shows_library);
  static wire::device_kind kind_of(const record::device& known, const wire::login& what);

  /// Tells the devices that are online of a new one.
  void announce(const record::device& x) const;

  /// Tells a device of those that were added since it was last used, at `away_since`.
  void announce_since(const online_device& to, time_us away_since) const;

  /// Returns when the token of a person's device ends unless it is used before; 0: never.
  time_us expiry_of(const record::device& x) const;
  bool has_expired(const record::device& x) const;

  /// Others of the same kind that are online.
  std::vector<device_id> rivals_of(device_id id, wire::device_kind kind) const;

  /// Whether such a device may come while these are online.
  bool may_come(device_id id, wire::device_kind kind) const;

  void decide(const waiting_request& x, const wire::list_devices& body);
  void decide(const waiting_request& x, const wire::revoke& body);

  /// A newer client's kind is `other`.
  static std::string_view name_of(wire::device_kind x) noexcept {
    auto at = static_cast<size_t>(x);
    return wire::device_kind_names[at < wire::device_kind_names.size() ? at : 0];
  }

private:
  wire::device shown(const record::device& x, device_id to = {}) const;
  bool make_place(bool temporary);
  void tell_webhooks(event_type type, const record::device& x);
  void forget_cursors(device_id of);

  inbox_state& state_;
  inbox_io& io_;
  online_sessions& sessions_;
  disconnect disconnect_;
  login_rules rules_;
  std::vector<device_id> expected_; ///< The newest is last.
  std::string expected_under_;      ///< The account's key of short tokens when they came.
};

} // namespace parley::core
