#include "actors/core/inbox/logins/quiet_logins.hpp"

#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/core/inbox/logins/short_tokens.hpp"
#include "actors/core/inbox/tenants/tenant_member.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"
#include "schema/rights.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace parley::core {

quiet_logins::quiet_logins(inbox_state& state, inbox_io& io, known_devices& devices)
    : state_(state), io_(io), devices_(devices) {
  // nop
}

/// Once it is known that this is still the newest state.
void quiet_logins::answer(const waiting_request& x, origin who, std::string token,
                          std::string ticket_key) {
  auto own = state_.origin_after(*x.from);
  auto acts = !who.actor.empty(); // A backend is not bound by the rights of the user.
  who.session = own.session;
  who.user = own.user;
  who.role = own.role;
  who.name = own.name;
  who.token = own.token;
  who.signer = ticket_key.empty() ? 0 : own.signer;
  who.quiet = true;
  who.confined = !acts && own.confined;
  who.tenant = own.tenant;
  who.bound = acts ? x.from->bound : own.bound;
  who.denied = acts ? 0 : own.denied;
  io_.commit_for(x, {},
                 [this, x, who = std::make_shared<const origin>(std::move(who)),
                  token = std::move(token), ticket_key = std::move(ticket_key)] {
                   state_.out->parcel_for(x.from->session).login = who;
                   auto name = token.empty() ? std::string_view{} : who->name;
                   io_.answer(x, wire::session{who->user, who->device, token, state_.now.wall,
                                               ticket_key, name});
                 });
}

bool quiet_logins::is_worth_noting(time_us last_used) const {
  constexpr std::chrono::microseconds often = limits::quiet_use_noted_every;
  return state_.now.trusted() - last_used >= often.count();
}

void quiet_logins::let_in(const waiting_request& x, record::device& known, std::string token) {
  if (is_worth_noting(known.last_used)) {
    known.last_used = state_.now.trusted();
    io_.write_droppable(state_.account_row());
  }
  answer(
    x, {.device = known.id}, std::move(token),
    state_.signing->bind(ticket_key_of(token_hash_named(*state_.account, known, x.from->token))));
}

void quiet_logins::let_in_briefly(const waiting_request& x, device_id device) {
  devices_.expect(device);
  answer(x, {.device = device, .lasts = x.from->lasts}, {},
         state_.signing->bind(short_ticket_key(*state_.account, device)));
}

/// Null if no key has this token.
const record::api_key* quiet_logins::use_key(std::string_view token) {
  auto wanted = hash_token(token);
  auto& keys = state_.account->keys;
  auto known = std::find_if(keys.begin(), keys.end(), [&wanted](const record::api_key& key) {
    return same_secret(key.token_hash, wanted);
  });
  if (known == keys.end())
    return nullptr;
  if (is_worth_noting(known->last_used)) {
    known->last_used = state_.now.trusted();
    io_.write_droppable(state_.account_row());
  }
  return &*known;
}

bool quiet_logins::let_in_by_key(const waiting_request& x, std::string_view token) {
  auto known = use_key(token);
  // A lock of a service has never ended its keys, but the state of its tenant does.
  if (auto wrong = state_.why_shut_out(*x.from); known != nullptr && !wrong.text.empty())
    io_.refuse(x, wrong);
  else if (known != nullptr)
    answer(
      x, {.device = device_of(state_.id, known->name), .scopes = known->scopes, .key = known->name},
      {}, {});
  return known != nullptr;
}

void quiet_logins::decide(const waiting_request& x, const wire::ticket_login& body) {
  for (auto& online : state_.devices) // A busy connection sends no pulse that would end it.
    if (state_.signing->has_dropped(online.who->signer))
      state_.out->parcel_for(online.who->session).close = ec::retry;
  auto is_made_with = [&body](const std::string& key) {
    return same_secret(body.proof,
                       ticket_proof(key, body.file.conversation, body.file.seq, body.until));
  };
  auto holds_for = [&](const std::string& unbound) {
    return !unbound.empty() && state_.signing->accepts(unbound, state_.now.trusted(), is_made_with);
  };
  auto known = state_.known_device(body.device);
  auto is_of_token = [&](const std::string& hash) {
    auto own = ticket_key_of(hash);
    return holds_for(own) || (known->derives_ticket_key && is_made_with(own));
  };
  auto is_of_device =
    known != nullptr && std::ranges::any_of(token_hashes_of(*state_.account, *known), is_of_token);
  if (!is_of_device
      && !(state_.account && holds_for(short_ticket_key(*state_.account, body.device))))
    return io_.refuse(x, ec::wrong_credentials);
  constexpr time_us second = 1'000'000;
  if ((is_of_device && devices_.has_expired(*known)) || state_.now.trusted() / second >= body.until)
    return io_.refuse(x, {ec::token_expired, "the ticket has expired"});
  if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  answer(x, {.device = body.device, .file = body.file}, {}, {});
}

/// Of a person only: a service would bring rights that the key does not give.
void quiet_logins::decide(const waiting_request& x, const wire::act_for&) {
  if (!x.from->is_trusted()) // The session of an older node lets anybody ask.
    return io_.refuse(x, ec::forbidden);
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  if (state_.account->role != record::role::person)
    return io_.refuse(x, ec::forbidden);
  if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto may_all = (x.from->scopes & scope::act) != 0;
  auto may = may_all ? scope::all : static_cast<scopes>(x.from->scopes & scope::rooms);
  answer(x,
         {.device = x.from->device,
          .scopes = may,
          .actor = x.from->is_service() ? x.from->name : x.from->actor,
          .key = x.from->key},
         {}, {});
}

void quiet_logins::check_again(const origin& who) {
  if (state_.failed())
    return;
  state_.use();
  auto why = why_ended(who);
  auto denied = who.is_trusted() ? who.denied : state_.denied();
  if (why == ec::none && denied == who.denied)
    return;
  io_.commit({}, [this, to = who.session, why, denied] {
    auto& parcel = state_.out->parcel_for(to);
    parcel.close = why;
    parcel.rights_changed = true;
    parcel.denied = denied;
  });
}

/// Short tokens and temporary devices end by their time.
ec quiet_logins::why_ended(const origin& who) {
  if (!state_.is_open() || has_token_ended(*state_.account, who.token))
    return ec::revoked;
  if (state_.signing->has_dropped(who.signer))
    return ec::retry;
  if (state_.tenant_policy.why_closed() != ec::none)
    return ec::locked;
  if (auto& account = *state_.account; account.role == record::role::service && !who.key.empty())
    return find_named(account.keys, who.key) != nullptr ? ec::none : ec::revoked;
  if (state_.is_locked())
    return ec::locked;
  auto has_own_token =
    who.actor.empty() && who.lasts.count() == 0 && who.file.seq == 0 && !is_temporary(who.device);
  return has_own_token && state_.known_device(who.device) == nullptr ? ec::revoked : ec::none;
}

// -- for operators --------------------------------------------------------------------------

void quiet_logins::execute(uint64_t ticket, const add_key& x) {
  auto refuse = [&](ec code) { state_.out->outcomes.push_back({ticket, code}); };
  if (state_.failed())
    return refuse(state_.failure);
  if (!state_.account && (x.user.empty() || x.keeps_token))
    return refuse(ec::unknown_user);
  if (!x.token.empty() && x.token.size() != limits::token_bytes)
    return refuse(ec::malformed);
  if (!x.tenant.empty() && state_.format < record::format_with_policy)
    return refuse(ec::unsupported);
  if (!x.tenant.empty() && !is_tenant_name(x.tenant))
    return refuse(ec::malformed);
  if (!x.tenant.empty() && (x.allows & (scope::webhooks | scope::configure)) != 0)
    return refuse(ec::forbidden);
  auto& before = state_.account;
  if (!before
      || (is_placeholder(*before) && before->tenant.empty() && before->password_hash.empty()
          && before->devices.empty())) {
    state_.account = record::account{x.user, record::role::service, {}, {}, state_.now.wall};
    enter_tenant(state_, io_, x.tenant);
  }
  auto& account = *state_.account;
  if (account.role != record::role::service)
    return refuse(ec::name_taken);
  if (account.tenant != x.tenant)
    return refuse(ec::conflict);
  if (x.keeps_token) {
    auto known = find_named(account.keys, x.name);
    if (known == nullptr)
      return refuse(ec::no_request);
    known->scopes = x.allows;
    return io_.commit(state_.account_row(),
                      [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); });
  }
  std::erase_if(account.keys, [&x](const record::api_key& key) { return key.name == x.name; });
  if (account.keys.size() >= limits::keys_per_service)
    return refuse(ec::too_many_devices);
  auto token = x.token.empty() ? make_token() : x.token;
  account.keys.push_back({x.name, hash_token(token), x.allows, state_.now.trusted()});
  io_.commit(state_.account_row(), [this, ticket, token, name = account.name] {
    state_.out->outcomes.push_back(
      {ticket, ec::none, {{"key", std::string{api_key_mark} + name + "~" + to_hex(token)}}});
  });
}

void quiet_logins::execute(uint64_t ticket, const remove_key& x) {
  auto gone = std::erase_if(state_.account->keys,
                            [&x](const record::api_key& key) { return key.name == x.name; });
  if (gone == 0)
    return state_.out->outcomes.push_back({ticket, ec::no_request});
  io_.commit(state_.account_row(),
             [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); });
}

void quiet_logins::execute(uint64_t ticket, const check_key& x) {
  outcome result{ticket, ec::wrong_credentials};
  if (auto known = state_.is_locked() ? nullptr : use_key(x.token))
    result = {ticket, ec::none, {{"name", known->name}, {"scopes", known->scopes}}};
  io_.commit({}, [this, result] { state_.out->outcomes.push_back(result); });
}

} // namespace parley::core
