#include "actors/core/inbox/people/app_users.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/logins/short_tokens.hpp"
#include "actors/core/inbox/tenants/tenant_member.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/logins.hpp"
#include <tuple>

namespace parley::core {

namespace {

complaint service_is_no_user() {
  return forbidden(
    "this is the account of a service",
    "name a user; a service sets its profile with PATCH /v1/me and its own key, and parleyctl manages the rest");
}

complaint why_no_person(const inbox_state& state) {
  if (!state.is_open())
    return ec::unknown_user;
  return state.account->role == record::role::person ? ec::none : service_is_no_user();
}

/// The fields of a `put_user` whose change is audited. Many backends repeat one at each login.
auto access_of(const record::account& x) {
  return std::tuple{x.locked_by_app, x.locked_until,        x.confined, x.directory, x.rights,
                    x.moderator,     x.is_self_registered()};
}

} // namespace

void tell_of_rights(inbox_state& state) {
  auto denied = state.denied();
  for (auto& device : state.devices) {
    if (device.who->denied == denied || !device.cursors_loaded)
      continue;
    auto changed = *device.who;
    changed.denied = denied;
    device.who = std::make_shared<const origin>(std::move(changed));
    auto& parcel = state.out->parcel_for(device.who->session);
    parcel.rights_changed = true;
    parcel.denied = denied;
    parcel.frames.push_back(
      {0, wire::encode_answer(0, wire::can_change{.can = names_in(user_rights, ~denied)})});
  }
}

void create_app_user(inbox_state& state, inbox_io& io, const std::string& name,
                     std::string_view tenant, bool confined) {
  auto& defaults = app_of(state.settings);
  auto& account =
    state.account.emplace(record::account{name, record::role::person, {}, {}, state.now.wall});
  account.visibility = defaults.presence;
  account.confined = confined;
  if (!state.is_confined())
    account.directory = defaults.directory_in(tenant);
  account.privacy.listed = account.directory == public_directory;
  enter_tenant(state, io, tenant);
}

complaint create_for_service(inbox_state& state, inbox_io& io, const origin& from,
                             std::string_view name, std::string_view app_id, bool confined) {
  if (state.account && is_placeholder(*state.account) && !app_id.empty())
    state.account->subject = app_id;
  if (state.account)
    return ec::none;
  auto normalized = *normalize_name(name);
  if (app_id.empty() && is_derived_name(normalized))
    return {ec::unknown_user,
            "an account with a derived name must be created by the app's user id"};
  if (app_id.empty() && !from.tenant.empty())
    return {ec::unknown_user,
            "users of a tenant must be identified by the app's user id, not by name"};
  if (user_of(normalized) != state.id) // This inbox stands in for that of another tenant's service.
    return ec::name_taken;
  if (state.tenant_policy.state() == wire::tenant_state::deleting)
    return state.tenant_policy.why_closed();
  if (auto wrong = why_no_new_user(state); wrong != ec::none)
    return wrong;
  create_app_user(state, io, normalized, from.tenant, confined);
  state.account->subject = app_id;
  io.tell_webhooks(event_type::user_registered, {{"by", "service"}});
  return ec::none;
}

bool app_users::has_person(const waiting_request& x, std::string_view name, std::string_view app_id,
                           bool confined) {
  auto wrong = create_for_service(state_, io_, *x.from, name, app_id, confined);
  if (wrong == ec::none && !state_.is_open())
    wrong = {ec::name_taken, "this account is permanently closed"};
  else if (wrong == ec::none && state_.account->role != record::role::person)
    wrong = service_is_no_user();
  if (wrong != ec::none)
    io_.refuse(x, wrong);
  return wrong == ec::none;
}

bool app_users::has_profile(std::string_view name) const {
  return name.empty() || (state_.settings && find_named(state_.settings->rights.profiles, name));
}

void app_users::decide(const waiting_request& x, const wire::put_user& body) {
  if (has_profile(body.rights))
    return put(x, body);
  io_.learn_settings([this, x, body](ec code) {
    if (code != ec::none)
      io_.refuse(x, code);
    else if (has_profile(body.rights))
      put(x, body);
    else
      io_.refuse(
        x, {ec::malformed, "there is no profile of rights '" + std::string{body.rights} + "'"});
  });
}

void app_users::put(const waiting_request& x, const wire::put_user& body) {
  auto existed = state_.account.has_value();
  auto data = wire::patch_data(existed ? state_.account->data : "", body.data, limits::data_bytes);
  if (!data)
    return io_.refuse(x, over(limits::data_bytes, "bytes in 'data'"));
  if (!has_person(x, body.name, body.id, body.changes.confined && body.confined))
    return;
  auto& account = *state_.account;
  auto was_confined = state_.is_confined();
  auto was_moderator = account.moderator;
  auto earlier_access = access_of(account);
  account.data = *std::move(data);
  if (body.changes.display_name)
    account.profile.display_name = body.shown.display_name;
  // A backend that writes a profile back does not vouch for a URL that the user has set.
  if (body.changes.avatar
      && (body.changes.avatar_from_user || body.shown.avatar != account.profile.avatar))
    account.profile.set_avatar(body.shown.avatar, !body.avatar_from_user);
  if (body.changes.confined)
    account.confined = body.confined;
  if (body.changes.moderator)
    account.moderator = body.moderator;
  if (body.changes.directory)
    account.directory = body.directory;
  if (body.changes.rights)
    account.rights = body.rights;
  account.privacy.listed = account.directory == public_directory;
  if (body.changes.locked)
    lock(body.locked);
  import_lock(body.locked_until);
  auto has_other_rights =
    was_confined != state_.is_confined() || was_moderator != account.moderator;
  auto adopts = body.adopt && account.is_self_registered();
  auto logged_out = adopts ? state_.devices_online() : std::vector<device_id>{};
  auto change = adopts ? adopt() : effect{};
  change.append(state_.account_row());
  if (!existed || access_of(account) != earlier_access)
    change = io_.audited(x, std::move(change));
  io_.commit_for(
    x, std::move(change), [this, x, existed, has_other_rights, logged_out, then = account] {
      disconnect_(logged_out, ec::revoked);
      if (state_.is_locked() || has_other_rights)
        disconnect_(state_.devices_online(), state_.is_locked() ? ec::locked : ec::kicked);
      tell_of_rights(state_);
      answer(x, then, existed);
    });
}

void app_users::answer(const waiting_request& x, const record::account& then, bool existed) {
  auto until = then.locked_until > state_.now.trusted() ? then.locked_until : 0;
  io_.answer(x, wire::app_user{then.name,
                               app_id_of(then),
                               {then.profile.display_name, then.profile.avatar},
                               then.locked_by_app || until != 0,
                               existed,
                               then.confined,
                               then.directory,
                               then.data,
                               then.tenant,
                               then.rights,
                               until,
                               then.locked_by_app,
                               state_.tenant_policy.quotas().users,
                               then.deactivated,
                               then.moderator,
                               then.is_self_registered()});
}

effect app_users::adopt() {
  state_.account->password_hash.clear();
  state_.account->registered = false;
  return devices_.forget_all();
}

void app_users::decide(const waiting_request& x, const wire::issue_token& body) {
  auto existed = state_.account.has_value();
  if (!has_person(x, body.name, body.id))
    return;
  if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto& account = *state_.account;
  if (account.is_self_registered())
    return io_.refuse(x, is_not_of_app());
  auto now = state_.now.trusted();
  std::chrono::microseconds holds = std::chrono::seconds{body.seconds};
  if (body.seconds == 0)
    holds = limits::short_token_for;
  auto claim =
    short_token_claim::of(body.device.empty() ? temporary_device(day_of(now), random_number())
                                              : device_of(state_.id, body.device),
                          now + holds.count(), x.from->grant.issuer);
  auto change = prepare_short_token(account, claim) ? state_.account_row() : effect{};
  if (!existed) {
    auto made = audit_record_of(*x.from, wire::put_user{account.name}, "put-user", "by_token");
    change = io_.writer_io::audited(made, std::move(change));
    made.target = "user " + account.name;
    state_.out->audit_lines.push_back(std::move(made));
  }
  io_.commit_for(x, std::move(change),
                 [this, x, claim, name = account.name,
                  token = sign_short_token(*state_.signing, account, claim)] {
                   io_.answer(x, wire::short_token{name, token, claim.expires});
                 });
}

void app_users::import_lock(time_us until) {
  auto& account = *state_.account;
  if (until <= std::max(account.locked_until, state_.now.trusted()))
    return;
  account.locked_until = until;
  end_short_tokens(account);
  if (until == wire::for_ever || account.locked_by_app)
    io_.tell_webhooks(event_type::user_locked, {{"until", "forever"}});
  else
    io_.tell_webhooks(event_type::user_locked, {{"until", fact::moment{until}}});
}

void app_users::lock(bool yes) {
  if (std::exchange(state_.account->locked_by_app, yes) == yes)
    return;
  if (yes) {
    end_short_tokens(*state_.account);
    io_.tell_webhooks(event_type::user_locked, {{"until", "forever"}});
  } else if (!state_.is_locked()) {
    io_.tell_webhooks(event_type::user_unlocked, {});
  }
}

/// Without `log_out`, devices keep their tokens, as under a lock.
void app_users::decide(const waiting_request& x, const wire::deactivate_user& body) {
  if (auto wrong = why_no_person(state_); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto& account = *state_.account;
  effect change;
  if (!std::exchange(account.deactivated, true)) {
    end_short_tokens(account);
    change = state_.account_row();
  }
  if (body.log_out && !account.devices.empty())
    change.append(devices_.forget_all());
  if (!change.empty())
    change = io_.audited(x, std::move(change));
  auto reason = body.log_out ? ec::revoked : ec::locked;
  io_.commit_for(x, std::move(change), [this, x, reason, then = account] {
    if (state_.is_deactivated())
      disconnect_(state_.devices_online(), reason);
    answer(x, then, true);
  });
}

void app_users::decide(const waiting_request& x, const wire::reactivate_user&) {
  if (auto wrong = why_no_person(state_); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto& account = *state_.account;
  effect change;
  if (account.deactivated) {
    if (auto wrong = why_no_new_user(state_); wrong != ec::none)
      return io_.refuse(x, wrong);
    account.deactivated = false;
    change = io_.audited(x, state_.account_row());
  }
  io_.commit_for(x, std::move(change), [this, x, then = account] { answer(x, then, true); });
}

} // namespace parley::core
