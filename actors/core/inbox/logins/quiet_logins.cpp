#include "actors/core/inbox/logins/quiet_logins.hpp"

#include "actors/core/inbox/logins/credentials.hpp"
#include "actors/core/inbox/logins/key_issuers.hpp"
#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/core/inbox/logins/short_tokens.hpp"
#include "actors/core/inbox/logins/viewer_tokens.hpp"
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
void quiet_logins::answer(const waiting_request& x, const credential& proof, std::string token,
                          std::string ticket_key) {
  auto admitted = state_.admit(proof, *x.from);
  if (admitted.refusal != ec::none)
    return io_.refuse(x, admitted.refusal);
  auto& who = admitted.caller;
  who.quiet = true;
  state_.has_logged_in = who.kind == caller_kind::user;
  if (ticket_key.empty())
    who.signer = 0;
  io_.commit_for(x, {},
                 [this, x, who = std::make_shared<const origin>(std::move(who)),
                  token = std::move(token), ticket_key = std::move(ticket_key)] {
                   state_.out->parcel_for(x.from->session).login = who;
                   auto name = token.empty() ? std::string_view{} : who->name;
                   io_.answer(x, wire::session{who->user, who->device, token, state_.now.wall,
                                               ticket_key, name});
                 });
}

void quiet_logins::note_use(time_us& last_used) {
  constexpr std::chrono::microseconds often = limits::quiet_use_noted_every;
  if (state_.now.trusted() - last_used < often.count())
    return;
  last_used = state_.now.trusted();
  io_.write_droppable(state_.account_row());
}

void quiet_logins::let_in(const waiting_request& x, record::device& known, const credential& proof,
                          std::string token) {
  note_use(known.last_used);
  answer(x, proof, std::move(token),
         state_.signing->bind(
           ticket_key_of(token_hash_named(*state_.account, known, proof.fingerprint))));
}

void quiet_logins::let_in_briefly(const waiting_request& x, device_id device) {
  devices_.expect(device);
  if (auto known = state_.known_device(device); known && devices_.note_short_token(*known, *x.from))
    io_.write_droppable(state_.account_row());
  auto proof = short_token_credential(*state_.account, device);
  proof.lasts = x.from->lasts;
  proof.grant = x.from->grant;
  answer(x, proof, {},
         state_.signing->bind(short_ticket_key(*state_.account, device, proof.grant.issuer)));
}

/// Null if no key has this token.
record::api_key* quiet_logins::use_key(std::string_view token) {
  auto wanted = hash_token(token);
  auto& keys = state_.account->keys;
  auto known = std::find_if(keys.begin(), keys.end(), [&wanted](const record::api_key& key) {
    return same_secret(key.token_hash, wanted);
  });
  if (known == keys.end())
    return nullptr;
  if (!known->has_expired(state_.now.trusted()))
    note_use(known->last_used);
  return &*known;
}

/// A backend must be able to log in on a full disk, because it shuts users out.
void quiet_logins::ensure_issuer(record::api_key& key) {
  if (key.issuer != 0 || !can_issue_tokens(key))
    return;
  auto before = state_.account->keys;
  if (!assign_issuer(state_, key))
    return;
  effect change;
  auto tell = follow_keys(state_, before, change);
  change.append(state_.account_row());
  change.frees = true;
  io_.commit(std::move(change), std::move(tell));
}

bool quiet_logins::let_in_by_key(const waiting_request& x, std::string_view token) {
  auto known = use_key(token);
  if (known == nullptr)
    return false;
  ensure_issuer(*known);
  auto now = state_.now.trusted();
  auto proof = key_credential(state_.id, *known);
  if (known->expires != 0)
    proof.lasts = std::chrono::microseconds{known->expires - now};
  if (known->has_expired(now))
    io_.refuse(x, {ec::token_expired, "the API key has expired; ask an operator for a new one"});
  else
    answer(x, proof, {}, {});
  return true;
}

void quiet_logins::decide(const waiting_request& x, const wire::issue_viewer_token& body) {
  auto issuer = state_.is_open() ? find_named(state_.account->keys, x.from->key) : nullptr;
  if (issuer == nullptr || token_name(issuer->token_hash) != x.from->token)
    return io_.refuse(x, ec::revoked);
  std::chrono::microseconds holds = std::chrono::seconds{body.seconds};
  if (body.seconds == 0)
    holds = limits::short_token_for;
  viewer_claim claim{state_.now.trusted() + holds.count(), body.rooms, x.from->tenant};
  if (issuer->expires != 0)
    claim.expires = std::min(claim.expires, issuer->expires);
  auto token = sign_viewer_token(*state_.signing, *issuer, claim);
  io_.answer_from_memory(x, wire::short_token{state_.account->name, token, claim.expires});
}

bool quiet_logins::let_in_viewer(const waiting_request& x, std::string_view token) {
  auto now = state_.now.trusted();
  for (auto& issuer : state_.account->keys) {
    auto claim = read_viewer_token(*state_.signing, issuer, token, now);
    if (!claim || (!x.from->tenant.empty() && x.from->tenant != claim->tenant))
      continue;
    if (claim->expires <= now || issuer.has_expired(now)) {
      io_.refuse(
        x, {ec::token_expired, "the viewer token has expired; ask your backend for a new one"});
      return true;
    }
    auto proof = viewer_credential(state_.id, issuer, std::move(claim->rooms));
    proof.lasts = std::chrono::microseconds{claim->expires - now};
    auto from = *x.from;
    from.tenant = claim->tenant;
    answer({std::make_shared<const origin>(std::move(from)), x.what}, proof, {}, {});
    return true;
  }
  return false;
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
    return holds_for(own) || (known->derives_ticket_key && is_made_with(own))
           || holds_for(earlier_ticket_key(*known));
  };
  auto hashes =
    known != nullptr ? token_hashes_of(*state_.account, *known) : std::vector<std::string>{};
  auto hash = std::ranges::find_if(hashes, is_of_token);
  auto is_of_device = hash != hashes.end();
  auto granted = is_of_device     ? std::optional{known->grant}
                 : state_.account ? find_ticket_grant(*state_.account, body.device, holds_for)
                                  : std::nullopt;
  if (!granted || state_.has_ended(*granted))
    return io_.refuse(x, ec::wrong_credentials);
  constexpr time_us second = 1'000'000;
  if ((is_of_device && devices_.has_expired(*known)) || state_.now.trusted() / second >= body.until)
    return io_.refuse(x, {ec::token_expired, "the ticket has expired"});
  auto proof = is_of_device ? device_credential(*state_.account, *known, *hash)
                            : short_token_credential(*state_.account, body.device);
  proof.what = credential::type::file_ticket;
  proof.file = body.file;
  proof.grant = *granted;
  auto until = std::min<time_us>(body.until, UINT32_MAX); // The product must not overflow.
  proof.lasts = std::chrono::microseconds{until * second - state_.now.trusted()};
  answer(x, proof, {}, {});
}

void quiet_logins::decide(const waiting_request& x, const wire::act_for&) {
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  answer(x, delegation_of(*x.from), {}, {});
}

void quiet_logins::check_again(const origin& who) {
  if (state_.failed())
    return;
  state_.use();
  auto now = state_.admit(current_credential(state_, who), who);
  auto why = now.refusal != ec::none ? now.refusal.code : why_outdated(who, now.caller);
  if (auto key = why == ec::none ? find_named(state_.account->keys, who.key) : nullptr) {
    if (key->has_expired(state_.now.trusted()))
      why = ec::token_expired;
    else
      note_use(key->last_used);
  }
  if (auto device = state_.known_device(who.device);
      why == ec::none && device != nullptr && is_temporary(device->id))
    note_use(device->last_used); // It must not expire while it is connected.
  if (why == ec::none && now.caller.denied == who.denied)
    return;
  io_.commit({}, [this, to = who.session, why, denied = now.caller.denied] {
    auto& parcel = state_.out->parcel_for(to);
    parcel.close = why;
    parcel.rights_changed = why == ec::none;
    parcel.denied = denied;
  });
}

/// Returns why a connection whose credential is valid must log in again.
ec quiet_logins::why_outdated(const origin& who, const origin& now) const {
  auto lacks_fingerprint = who.token != now.token;
  auto scopes_now =
    who.kind == caller_kind::acting_backend ? delegation_of(now).scopes : now.scopes;
  if ((who.scopes & ~scopes_now) != 0 || now.confined != who.confined
      || (who.user == now.user && now.moderator != who.moderator))
    return ec::kicked;
  return lacks_fingerprint || state_.signing->has_dropped(who.signer) ? ec::retry : ec::none;
}

// -- for operators --------------------------------------------------------------------------

void quiet_logins::execute(const command& order, const add_key& x) {
  auto ticket = order.ticket;
  auto refuse = [&](ec code) { state_.out->outcomes.push_back({ticket, code}); };
  if (state_.failed())
    return refuse(state_.failure);
  if (!state_.account && (x.user.empty() || x.keeps_token || !x.successor_of.empty()))
    return refuse(ec::unknown_user);
  if (!x.token.empty() && x.token.size() != limits::token_bytes)
    return refuse(ec::malformed);
  if (!x.tenant.empty() && state_.format < record::format_with_policy)
    return refuse(ec::unsupported);
  if (x.expires != 0 && state_.format < record::format_with_audit)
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
  auto known = find_named(account.keys, x.name);
  auto predecessor = find_named(account.keys, x.successor_of);
  if ((x.keeps_token && known == nullptr) || (!x.successor_of.empty() && predecessor == nullptr))
    return refuse(ec::no_request);
  if (known == nullptr && account.keys.size() >= limits::keys_per_service)
    return refuse(ec::too_many_devices);
  auto now = state_.now.trusted();
  auto token = x.token.empty() ? make_token() : x.token;
  auto next = x.keeps_token ? *known : record::api_key{x.name, hash_token(token), {}, now};
  next.scopes = x.allows;
  next.expires = x.expires == wire::for_ever          ? 0
                 : x.expires == 0 && known != nullptr ? known->expires
                                                      : x.expires;
  if (x.expires == 0 && !x.keeps_token && next.has_expired(now))
    return refuse(ec::token_expired);
  if (predecessor != nullptr && !can_issue_tokens(next))
    return refuse(ec::forbidden);
  auto keys_before = account.keys;
  if (predecessor != nullptr) {
    assign_issuer(state_, *predecessor);
    next.issuer = predecessor->issuer;
  }
  facts shown;
  if (x.keeps_token) {
    *known = std::move(next);
  } else {
    std::erase_if(account.keys, [&x](const record::api_key& key) { return key.name == x.name; });
    account.keys.push_back(std::move(next));
    shown.emplace_back("key", std::string{api_key_mark} + account.name + "~" + to_hex(token));
  }
  commit_keys(order, keys_before, std::move(shown));
}

void quiet_logins::execute(const command& order, const remove_key& x) {
  auto before = state_.account->keys;
  auto is_named = [&x](const record::api_key& key) { return key.name == x.name; };
  if (std::erase_if(state_.account->keys, is_named) == 0)
    return state_.out->outcomes.push_back({order.ticket, ec::no_request});
  commit_keys(order, before, state_.with_tenant({}));
}

void quiet_logins::commit_keys(const command& order, const std::vector<record::api_key>& before,
                               facts shown) {
  effect change;
  auto tell = follow_keys(state_, before, change);
  change.append(state_.account_row());
  io_.commit(io_.audited(order, std::move(change)),
             [this, tell, result = outcome{order.ticket, ec::none, std::move(shown)}] {
               tell();
               state_.out->outcomes.push_back(result);
             });
}

void quiet_logins::execute(uint64_t ticket, const check_key& x) {
  outcome result{ticket, ec::wrong_credentials};
  if (auto known = state_.is_locked() ? nullptr : use_key(x.token))
    result = known->has_expired(state_.now.trusted())
               ? outcome{ticket, ec::token_expired}
               : outcome{ticket, ec::none, {{"name", known->name}, {"scopes", known->scopes}}};
  io_.commit({}, [this, result] { state_.out->outcomes.push_back(result); });
}

} // namespace parley::core
