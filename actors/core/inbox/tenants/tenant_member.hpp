#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/inbox_state.hpp"

#include <functional>
#include <string_view>

namespace parley::core {

/// Gives the account that was just made its tenant, which may be none. A tenant begins with the
/// first thing that is made in it.
void enter_tenant(inbox_state& state, inbox_io& io, std::string_view tenant);

/// Returns why no further user can be made or reactivated in the tenant of the request.
complaint why_no_new_user(const inbox_state& state);

/// Keeps an account apart from other tenants.
///
/// A request of another tenant is passed on to the inbox of an id that nobody has. So it gets the
/// very answer that it would get if the account did not exist.
class tenant_member {
public:
  tenant_member(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  /// Returns true if the tenant's policy and usage are known as far as the event needs them. If
  /// not, they are being read, and `then` follows.
  bool ready(const inbox_event& x, const std::function<void()>& then);

  /// The same for the word lists of the whole app.
  bool knows_app_words(const inbox_event& x, const std::function<void()>& then);

  /// Counts the user as active in this month, if a device is online or has just logged in.
  void meter_activity() {
    if (!state_.tenant().empty() && state_.now.trusted() >= state_.account->active_until)
      meter_first_activity();
  }

  /// Returns true if the account does not exist for the user who asks.
  bool is_foreign(const origin& from) const noexcept;

  /// Passes the request of a foreign user on, unless one of the two is the other's guest: then
  /// `decide` gets it.
  void turn_away(const waiting_request& x, std::function<void(const waiting_request&)> decide);

  /// Returns true if the question was answered here, because the account does not exist for its
  /// room. An outsider becomes a guest of the room's tenant.
  bool turns_away(const check_user& x);

private:
  policy_view::reader reader(const std::function<void()>& then);
  bool knows_users(const requests& x, const std::function<void()>& then);
  void meter_first_activity();
  void pass_on(const waiting_request& x);

  inbox_state& state_;
  inbox_io& io_;
  bool has_counted_ = false; ///< `tenant_users` was read in this step.
};

} // namespace parley::core
