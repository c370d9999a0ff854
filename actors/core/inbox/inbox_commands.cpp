#include "actors/core/inbox/inbox.hpp"

#include "actors/core/base/handlers.hpp"
#include "actors/core/base/new_password.hpp"
#include "actors/core/inbox/logins/key_issuers.hpp"
#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/operators.hpp"

// What operators ask of an inbox.

namespace parley::core {

size_t inbox::footprint() const noexcept {
  constexpr size_t node = 32; // Of a table, besides what is in it.
  auto bytes = sizeof(*this) + (rare_ ? sizeof(rare_parts) : 0)
               + state_.devices.capacity() * sizeof(online_device)
               + state_.list.size() * (sizeof(list_entry) + sizeof(conversation_id) + node);
  for (auto& x : state_.devices)
    bytes += x.conversations.size() * (sizeof(device_progress) + sizeof(conversation_id) + node);
  return bytes;
}

size_t inbox::open() const noexcept {
  size_t result = 0;
  for (auto& x : state_.devices)
    result += x.window.size();
  return result;
}

void inbox::on(const command& x) {
  auto needs_account = !is_any<add_key>(*x.what);
  if ((needs_account && !state_.account) || (state_.failed() && travels(*x.what)))
    return state_.out->outcomes.push_back(
      {x.ticket, state_.failed() ? state_.failure : ec::unknown_user});
  auto decided = x.what->visit([this, &x](const auto& what) {
    if constexpr (requires { this->execute(x, what); }) {
      execute(x, what);
      return true;
    } else if constexpr (requires { this->execute(x.ticket, what); }) {
      execute(x.ticket, what);
      return true;
    }
    return ask_all([&](auto&&... parts) { return (executed_by(parts, x, what) || ...); });
  });
  if (!decided)
    state_.out->outcomes.push_back({x.ticket, ec::unsupported});
  io_.expect_outcome(x.ticket);
}

void inbox::execute(uint64_t ticket, const inspect_state&) {
  if (state_.failed() || !state_.list.indexed || state_.lists_tenants())
    return state_.out->outcomes.push_back({ticket, state_.failure, describe()});
  select_rows(state_, store_, {}, [this, ticket](const list_selection& all) {
    state_.out->outcomes.push_back({ticket, ec::none, describe(all.unread + all.muted_unread)});
  });
}

void inbox::execute(uint64_t ticket, const passivate&) {
  state_.last_used = state_.now.steady - limits::inbox_idle;
  state_.out->outcomes.push_back({ticket, state_.failure, describe()});
}

void inbox::execute(uint64_t ticket, const resolve_name& x) {
  state_.out->outcomes.push_back(
    {ticket, x.text.empty() ? state_.failure : ec::malformed, {{"name", state_.account->name}}});
}

void inbox::execute(const command& order, const lock_account& x) {
  auto ticket = order.ticket;
  if (state_.failed())
    return state_.out->outcomes.push_back({ticket, state_.failure});
  state_.account->locked_until = x.until;
  if (state_.is_locked())
    end_short_tokens(*state_.account);
  if (!state_.is_locked())
    io_.tell_webhooks(event_type::user_unlocked, {});
  else if (x.until == lock_account::for_good || state_.account->locked_by_app)
    io_.tell_webhooks(event_type::user_locked, {{"until", "forever"}});
  else
    io_.tell_webhooks(event_type::user_locked, {{"until", fact::moment{x.until}}});
  io_.commit(io_.audited(order, state_.account_row()), [this, ticket] {
    if (state_.is_locked())
      disconnect(state_.devices_online(), ec::locked);
    state_.out->outcomes.push_back({ticket, ec::none, describe()});
  });
}

void inbox::execute(const command& order, const suspend_account& x) {
  auto ticket = order.ticket;
  if (state_.account->role == record::role::service) // A moderator must not stop the app's backend.
    return state_.out->outcomes.push_back({ticket, ec::forbidden});
  execute(order, lock_account{std::max(x.until, state_.account->locked_until)});
}

void inbox::execute(const command& order, const reset_password& x) {
  auto ticket = order.ticket;
  if (state_.failed())
    return state_.out->outcomes.push_back({ticket, state_.failure});
  if (auto& account = *state_.account; !account.is_self_registered() && !account.subject.empty())
    return state_.out->outcomes.push_back({ticket, ec::forbidden});
  if (auto code = check_new_password(x.password); code != ec::none)
    return state_.out->outcomes.push_back({ticket, code});
  io_.hash(x.password, {}, [this, order, ticket](const hashed& done) {
    if (done.code != ec::none)
      return state_.out->outcomes.push_back({ticket, done.code});
    state_.account->password_hash = done.hash;
    std::vector<device_id> all;
    for (auto& known : state_.account->devices)
      all.push_back(known.id);
    io_.commit(io_.audited(order, devices_.forget(all)), [this, ticket, all] {
      disconnect(all, ec::revoked);
      state_.out->outcomes.push_back({ticket, ec::none, describe()});
    });
  });
}

void inbox::execute(const command& order, const change_service_token& x) {
  auto ticket = order.ticket;
  auto& account = *state_.account;
  auto code = account.name == service_name && state_.is_open() ? state_.failure : ec::forbidden;
  if (code == ec::none && (!x.ends || x.only != 0))
    code = renew_service_token(account, x.only, state_.now.trusted());
  else if (code == ec::none && !has_renewed_token(account))
    code = ec::unchanged;
  if (code != ec::none)
    return state_.out->outcomes.push_back({ticket, code});
  auto valid = valid_token_names(account).size();
  auto gone = x.ends ? end_earlier_tokens(account, x.only) : std::vector<device_id>{};
  auto change = x.ends ? devices_.forget(gone) : state_.account_row();
  auto result = x.ends ? fact{"tokens-ended", valid - valid_token_names(account).size()}
                       : fact{"token", to_hex(account.renewed_token)};
  io_.commit(io_.audited(order, std::move(change)), [this, ticket, gone, result] {
    auto ended = gone;
    for (auto& online : state_.devices)
      if (has_token_ended(*state_.account, online.who->token))
        ended.push_back(online.id);
    disconnect(ended, ec::revoked);
    state_.out->outcomes.push_back({ticket, ec::none, {result}});
  });
}

void inbox::execute(uint64_t ticket, const disconnect_devices& x) {
  auto online = state_.devices_online();
  if (x.device)
    std::erase_if(online, [&x](device_id id) { return id != x.device; });
  disconnect(online, ec::kicked);
  state_.out->outcomes.push_back(
    {ticket, state_.failure, state_.with_tenant({{"disconnected", online.size()}})});
}

void inbox::execute(uint64_t ticket, const revoke_access& x) {
  if (state_.failed())
    return state_.out->outcomes.push_back({ticket, state_.failure});
  auto& account = *state_.account;
  auto is_revoked = [&x](const auto& y) {
    return std::ranges::count(x.token_hashes, y.token_hash) != 0;
  };
  auto has_old_password =
    !x.revived_password.empty() && account.password_hash == x.revived_password;
  if (has_old_password)
    account.password_hash = x.later_password;
  auto keys_before = account.keys;
  std::erase_if(account.keys, is_revoked);
  for (auto& known : account.keys)
    if (known.token_hash == x.narrowed_key)
      known.scopes &= static_cast<scopes>(~x.lost_scopes);
  std::vector<device_id> ended;
  for (auto& known : account.devices)
    if (is_revoked(known) || (has_old_password && known.created > x.restored))
      ended.push_back(known.id);
  effect change;
  auto tell = follow_keys(state_, keys_before, change);
  change.append(devices_.forget(ended));
  io_.commit(std::move(change), [this, ticket, ended, tell] {
    tell();
    disconnect(ended, ec::revoked);
    state_.out->outcomes.push_back({ticket, ec::none});
  });
}

facts inbox::describe() const {
  uint64_t unread = 0;
  for (auto& [id, x] : state_.list)
    unread += x.unread();
  return describe(unread);
}

facts inbox::describe(uint64_t unread) const {
  facts devices;
  for (auto& x : state_.account->devices)
    devices.push_back(describe(x));
  facts keys;
  for (auto& x : state_.account->keys)
    keys.push_back(describe(x));
  facts result{{"name", state_.account->name},
               {"service", state_.account->role == record::role::service},
               {"created", fact::moment{state_.account->created}},
               {"last-seen", fact::moment{state_.account->last_seen}},
               {"locked", state_.is_locked()}};
  if (auto id = app_id_of(*state_.account); !id.empty())
    result.emplace_back("app-id", id);
  if (!state_.account->tenant.empty())
    result.emplace_back("tenant", state_.account->tenant);
  if (!state_.account->rights.empty())
    result.emplace_back("rights", state_.account->rights);
  if (state_.account->is_self_registered())
    result.emplace_back("self-registered", true);
  if (state_.account->deactivated)
    result.emplace_back("deactivated", true);
  if (state_.account->locked_by_app)
    result.push_back({"locked-by-app", true});
  else if (state_.is_locked() && state_.account->locked_until != lock_account::for_good)
    result.push_back({"locked-until", fact::moment{state_.account->locked_until}});
  result.insert(result.end(),
                {{"conversations", state_.places.total()},
                 {"resting", state_.places.total() - state_.list.size()},
                 {"unread", unread},
                 {"devices-online", state_.devices.size()},
                 {"appends-on-their-way", io_.appends()},
                 {"reads-on-their-way", io_.loads()},
                 {"hashes-on-their-way", io_.hashes()},
                 {"heads-unknown", !state_.list.heads_known()},
                 {"idle", state_.now.steady - state_.last_used},
                 {"failure", name_of(state_.failure)},
                 {"closed", fact::moment{state_.account->closed}},
                 {"keys", fact::list{state_.account->keys.size()}, std::move(keys)},
                 {"devices", fact::list{state_.account->devices.size()}, std::move(devices)}});
  return result;
}

fact inbox::describe(const record::api_key& x) {
  return {"key",
          x.name,
          {{"scopes", scope::in_words(x.scopes)},
           {"created", fact::moment{x.created}},
           {"last-used", fact::moment{x.last_used}},
           {"expires", fact::moment{x.expires}},
           {"fingerprint", in_hex(token_name(x.token_hash))}}};
}

fact inbox::describe(const record::device& x) const {
  fact result{"device", in_hex(x.id)};
  auto kind = static_cast<size_t>(x.kind);
  auto at = std::find_if(state_.devices.begin(), state_.devices.end(),
                         [&x](const online_device& y) { return y.id == x.id; });
  result.facts = {
    {"kind", kind < wire::device_kind_names.size() ? wire::device_kind_names[kind] : "-"},
    {"label", x.label},
    {"online", at != state_.devices.end()},
    {"last-used", fact::moment{x.last_used}}};
  if (at == state_.devices.end())
    return result;
  auto& window = at->window;
  facts online{{"session", at->who->session.value},
               {"unacknowledged", window.size()},
               {"unacknowledged-size", fact::bytes{window.bytes()}},
               {"conversations-behind", at->behind.size()},
               {"resends", at->tries},
               {"away", at->away},
               {"cut-off", at->cut_off}};
  if (!window.empty())
    online.push_back({"oldest-push", state_.now.steady - window.oldest()});
  if (at->resend_at != never)
    online.push_back({"resend-in", at->resend_at - state_.now.steady});
  auto behind = describe_progress(*at);
  fact::list conversations{behind.size()};
  online.push_back({"behind", conversations, std::move(behind)});
  result.facts.insert(result.facts.end(), std::move_iterator{online.begin()},
                      std::move_iterator{online.end()});
  return result;
}

/// Where the device does not have all, or it is not known that it has.
facts inbox::describe_progress(const online_device& x) const {
  facts result;
  for (auto& [id, p] : x.conversations) {
    auto known = state_.list.find(id);
    if (known == state_.list.end() || p.acked >= known->second.visible_head())
      continue;
    if (result.size() == limits::named_to_operators)
      break;
    result.push_back({"conversation",
                      in_hex(id),
                      {{"title", known->second.box.title},
                       {"head", known->second.visible_head()},
                       {"sent", p.sent},
                       {"acknowledged", p.acked},
                       {"cursor-on-disk", p.written},
                       {"read", known->second.box.read_seq}}});
  }
  return result;
}

} // namespace parley::core
