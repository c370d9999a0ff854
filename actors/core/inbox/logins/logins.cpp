#include "actors/core/inbox/logins/logins.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/logins/credentials.hpp"
#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/core/inbox/people/app_users.hpp"
#include "actors/core/inbox/tenants/tenant_member.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/logins.hpp"

#include <algorithm>

namespace parley::core {

namespace {

constexpr rate guess_rate{limits::account_guess_every, limits::account_guesses};

constexpr std::string_view key_has_ended =
  "the token has ended with the API key that issued it; ask your backend for a new one";
constexpr std::string_view login_has_ended = "the login has expired; log in with a new JWT";
constexpr std::string_view other_device_logged_out =
  "the short token has ended because another device was logged out; ask your backend for a new one";

/// Nobody if it makes a new device.
device_id named_by(user_id user, const wire::login& x) {
  return x.device.empty() ? device_id{} : device_of(user, x.device);
}

bool is_quiet(const waiting_request& x) {
  return std::holds_alternative<wire::quiet_login>(x.what.body);
}

complaint why_no_registration(wire::registration setting, const origin& from) {
  if (setting == wire::registration::open || (setting == wire::registration::local && !from.remote))
    return ec::none;
  return forbidden(setting == wire::registration::closed
                     ? "registration is closed"
                     : "registration is open only to direct callers on loopback, at a node without "
                       "options for a proxy, an origin or TLS",
                   "the app must create the account, or set its setting 'registration' to 'open'");
}

} // namespace

logins::logins(inbox_state& state, inbox_io& io, known_devices& devices, quiet_logins& quiet,
               known_devices::disconnect disconnect, welcome let_in)
    : state_(state), io_(io), devices_(devices), quiet_(quiet), disconnect_(std::move(disconnect)),
      welcome_(std::move(let_in)) {
  // nop
}

void logins::decide(const waiting_request& x, const wire::register_account& body) {
  if (auto wrong = why_no_registration(app_of(state_.settings).registration, *x.from);
      wrong != ec::none)
    return io_.refuse(x, wrong);
  if (state_.account)
    return io_.refuse(x, ec::name_taken);
  if (registering_)
    return io_.refuse(x, ec::overloaded);
  registering_ = true;
  io_.hash(std::string{body.password}, {},
           [this, x, name = *normalize_name(body.name)](const auto& done) {
             registering_ = false;
             if (state_.account) {
               io_.refuse(x, ec::name_taken); // By who came with a JSON Web Token.
             } else if (done.code == ec::none) {
               state_.account =
                 record::account{name, record::role::person, done.hash, {}, state_.now.wall};
               state_.account->registered = true;
               state_.account->visibility = app_of(state_.settings).presence;
               io_.tell_webhooks(event_type::user_registered, {{"by", "password"}});
               io_.commit_for(x, io_.audited(x, state_.account_row()),
                              [this, x] { io_.answer(x, wire::done{}); });
             } else {
               io_.refuse(x, done.code);
             }
             for (auto& waiting : std::exchange(waiting_, {}))
               decide(waiting, *wire::login_in(waiting.what.body));
           });
}

void logins::decide(const waiting_request& x, const wire::login& body) {
  if (registering_) { // Sent right behind: the account is about to be there.
    if (waiting_.size() == limits::backlog)
      return io_.refuse(x, ec::overloaded);
    waiting_.push_back(x);
    return;
  }
  if (!body.token.empty())
    return login_with_token(x, body);
  if (!body.jwt.empty())
    return login_with_jwt(x, body);
  check_password(x, body.password, [this, x, name = *normalize_name(body.name)] {
    if (state_.account->name != name)
      return io_.refuse(x, ec::wrong_credentials);
    login_with_new_device(x, *wire::login_in(x.what.body));
  });
}

void logins::check_password(const waiting_request& x, std::string_view password,
                            std::function<void()> then) {
  if (!guesses_.take(guess_rate, state_.now.steady))
    return io_.refuse(x, ec::too_many_attempts);
  compare(std::string{password}, [this, x, then = std::move(then)](ec code) {
    if (code != ec::wrong_credentials)
      guesses_.give_back(guess_rate);
    if (code != ec::none)
      return io_.refuse(x, code);
    then();
  });
}

/// An unknown name costs as much as a wrong password, so time tells nothing. A password that
/// was changed while it was compared is wrong.
void logins::compare(std::string password, std::function<void(ec)> then) {
  io_.hash(std::move(password), expected_hash(),
           [this, expected = expected_hash(), then = std::move(then)](const hashed& done) {
             auto right = done.matches && state_.account && expected == expected_hash();
             then(done.code == ec::none && !right ? ec::wrong_credentials : done.code);
           });
}

std::string logins::expected_hash() const {
  auto known = state_.account && !state_.account->password_hash.empty();
  return known ? state_.account->password_hash : "none"; // Matches nothing.
}

/// A stranger cannot tell whether there is such a token, or such a user.
void logins::decide(const waiting_request& x, const wire::prove& body) {
  auto hash = make_token();
  if (state_.account)
    for (auto& known : state_.account->devices)
      for (auto& valid : token_hashes_of(*state_.account, known))
        if (token_name(valid) == body.token)
          hash = valid;
  auto proof = proof_of(hash, body.challenge);
  io_.answer_from_memory(x, wire::proof{proof});
}

void logins::login_with_token(const waiting_request& x, const wire::login& body) {
  if (!state_.account || state_.account->name != normalize_name(body.name))
    return io_.refuse(x, ec::wrong_credentials);
  auto wanted = hash_token(body.token);
  auto is_wanted = [&wanted](const std::string& hash) { return same_secret(hash, wanted); };
  for (auto& known : state_.account->devices)
    if (std::ranges::any_of(token_hashes_of(*state_.account, known), is_wanted)) {
      if (devices_.has_expired(known))
        return io_.refuse(
          x, {ec::token_expired, "this device was away for too long; log in with the password"});
      if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
        return io_.refuse(x, wrong);
      if (state_.has_ended(known.grant))
        return refuse_ended_token(x, known.grant.issuer != 0 ? key_has_ended : login_has_ended);
      return come_back(x, known, wanted);
    }
  if (auto claim =
        read_short_token(*state_.signing, *state_.account, body.token, state_.now.trusted()))
    return login_with_short_token(x, *claim);
  if (was_ended_by_other_device(*state_.signing, *state_.account, body.token, state_.now.trusted()))
    return refuse_ended_token(x, other_device_logged_out);
  if (!is_quiet(x) || !(quiet_.let_in_by_key(x, body.token) || quiet_.let_in_viewer(x, body.token)))
    io_.refuse(x, ec::wrong_credentials);
}

/// The SDKs of release 0.6.0 keep their cache and outbox only after this refusal.
void logins::refuse_ended_token(const waiting_request& x, std::string_view why) {
  auto refusal = wire::make_error(ec::wrong_credentials, why);
  refusal.still_logged_in = true;
  state_.out->count(refusal.code, state_.tenant(), state_.now);
  io_.answer_from_memory(x, refusal);
}

/// The origin carries the rest of the token's life to the session, which closes then.
void logins::login_with_short_token(const waiting_request& x, const short_token_claim& claim) {
  auto from = *x.from;
  from.lasts = std::chrono::microseconds{claim.expires - state_.now.trusted()};
  if (from.lasts.count() <= 0)
    return io_.refuse(
      x, {ec::token_expired, "the short token has expired; ask your backend for a new one"});
  if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  from.grant = {claim.issuer};
  if (state_.has_ended(from.grant))
    return refuse_ended_token(x, key_has_ended);
  waiting_request brief{std::make_shared<const origin>(std::move(from)), x.what};
  if (is_quiet(x))
    return quiet_.let_in_briefly(brief, claim.device);
  if (auto known = state_.known_device(claim.device))
    return come_back(brief, *known, known->token_hash);
  login_with_new_device(brief, *wire::login_in(brief.what.body), claim.device);
}

void logins::come_back(const waiting_request& x, record::device& known,
                       std::string_view token_hash) {
  auto& body = *wire::login_in(x.what.body);
  if (!is_quiet(x) && !devices_.may_come(known.id, known_devices::kind_of(known, body)))
    return io_.refuse(x, ec::kind_online);
  auto moved = std::exchange(known.address, x.from->address) != x.from->address;
  auto by_own_token = x.from->lasts.count() == 0;
  auto has_new_token = !is_quiet(x) && !std::exchange(known.ended_token_key, {}).empty();
  auto has_new_grant = !by_own_token && devices_.note_short_token(known, *x.from);
  if (known_devices::describe(known, body, by_own_token && !is_quiet(x)) || moved || has_new_token
      || has_new_grant) // On a full disk the device must still log in, also to log out.
    io_.write_droppable(state_.account_row());
  let_in(x, known, token_hash, {});
}

void logins::let_in(const waiting_request& x, record::device& known, std::string_view token_hash,
                    std::string token) {
  auto proof = device_credential(*state_.account, known, token_hash);
  proof.lasts = x.from->lasts;
  proof.grant = proof.lasts.count() != 0 ? x.from->grant : known.grant;
  if (is_quiet(x))
    return quiet_.let_in(x, known, proof, std::move(token));
  auto admitted = state_.admit(proof, *x.from);
  if (admitted.refusal != ec::none)
    return io_.refuse(x, admitted.refusal);
  auto& body = *wire::login_in(x.what.body);
  // A restore gives numbers out again, so the device does not hold the messages that have them now.
  auto may_resume = body.incarnation.empty() || body.incarnation == state_.signing->incarnation;
  welcome_(x, std::move(admitted.caller), known, std::move(token),
           may_resume ? body.resume : std::vector<wire::cursor>{});
}

/// Who has one need not have an account yet.
void logins::login_with_jwt(const waiting_request& x, const wire::login& body) {
  auto name = *normalize_name(body.name);
  io_.check_jwt(std::string{body.jwt}, name, [this, x, name](const hashed& done) {
    if (done.code != ec::none)
      return io_.refuse(x, {done.code, done.reason});
    if (!done.matches
        || (state_.account
            && (!state_.is_open() || state_.account->name != name
                || state_.account->role != record::role::person)))
      return io_.refuse(x, ec::wrong_credentials);
    if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
      return io_.refuse(x, wrong);
    if (!state_.account) {
      if (auto wrong = why_no_new_user(state_); wrong != ec::none)
        return io_.refuse(x, wrong);
      create_app_user(state_, io_, name, x.from->tenant);
      io_.tell_webhooks(event_type::user_registered, {{"by", "jwt"}});
    }
    if (state_.account->is_self_registered())
      return io_.refuse(x, is_not_of_app());
    if (state_.account->subject.empty())
      state_.account->subject = done.subject;
    if (state_.account->subject != done.subject) // To the issuer, Ada is not ada.
      return io_.refuse(x, ec::wrong_credentials);
    constexpr std::chrono::microseconds at_least = limits::jwt_login_for;
    login_with_new_device(x, *wire::login_in(x.what.body), {},
                          std::max(done.expires, state_.now.trusted() + at_least.count()));
  });
}

void logins::login_with_new_device(const waiting_request& x, const wire::login& body,
                                   device_id given, time_us ends) {
  if (auto wrong = state_.why_shut_out(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto quiet = is_quiet(x);
  auto named = given ? given : named_by(state_.id, body);
  if (!quiet && !devices_.may_come(named, body.kind))
    return io_.refuse(x, ec::kind_online);
  std::string token;
  auto fresh = state_.known_device(named) == nullptr;
  auto added = devices_.add(body, quiet, token, given);
  if (added == nullptr)
    return io_.refuse(x, ec::too_many_devices);
  added->grant = {.ends = ends};
  if (given) {
    token.clear();
    devices_.note_short_token(*added, *x.from);
  }
  added->address = x.from->address;
  auto change = given ? state_.account_row() : io_.audited(x, state_.account_row());
  io_.commit_for(x, std::move(change), [this, x, quiet, id = added->id, token, fresh] {
    auto known = state_.known_device(id);
    if (known == nullptr)
      return io_.refuse(x, ec::wrong_credentials);     // Logged out meanwhile.
    if (!quiet && !devices_.may_come(id, known->kind)) // Another one was faster.
      return io_.commit_for(x, devices_.forget({id}),
                            [this, x] { io_.refuse(x, ec::kind_online); });
    if (fresh)
      devices_.announce(*known);
    let_in(x, *known, known->token_hash, token);
  });
}

void logins::decide(const waiting_request& x, const wire::logout&) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  if (x.from->kind
      == caller_kind::acting_backend) // It has no device, and revokes all short tokens.
    end_short_tokens(*state_.account);
  io_.commit_for(x, io_.audited(x, devices_.forget({x.from->device})), [this, x] {
    io_.answer(x, wire::done{});
    disconnect_({x.from->device}, ec::revoked);
  });
}

void logins::decide(const waiting_request& x, const wire::change_password& body) {
  if (!state_.account)
    return io_.refuse(x, ec::wrong_credentials);
  // Wrong passwords of strangers do not count here: the user, who is inside, may always change it.
  compare(std::string{body.old_password},
          [this, x, fresh = std::string{body.new_password}](ec code) {
            if (code != ec::none)
              return io_.refuse(x, code);
            io_.hash(fresh, {}, [this, x, old = state_.account->password_hash](const hashed& done) {
              if (done.code != ec::none)
                return io_.refuse(x, done.code);
              if (state_.account->password_hash != old) // Somebody else was faster.
                return io_.refuse(x, ec::wrong_credentials);
              replace_password(x, done.hash);
            });
          });
}

/// Whoever came in by the old one is out, but for the device that changes it.
void logins::replace_password(const waiting_request& x, const std::string& hash) {
  state_.account->password_hash = hash;
  std::vector<device_id> others;
  for (auto& known : state_.account->devices)
    if (known.id != x.from->device)
      others.push_back(known.id);
  io_.commit_for(x, io_.audited(x, devices_.forget(others)), [this, x, others] {
    io_.answer(x, wire::done{});
    disconnect_(others, ec::revoked);
  });
}

void logins::decide(const waiting_request& x, const wire::import_account& body) {
  if (registering_
      || (state_.account && (!state_.is_open() || state_.account->role != record::role::person)))
    return io_.refuse(x, ec::name_taken);
  if (state_.account && state_.account->is_self_registered())
    return io_.refuse(x, is_not_of_app());
  if (state_.is_deactivated())
    return io_.refuse(x, state_.why_shut_out(*x.from));
  if (auto wrong = create_for_service(state_, io_, *x.from, body.name, body.id); wrong != ec::none)
    return io_.refuse(x, wrong);
  std::string token;
  wire::login device;
  device.temporary = body.temporary;
  auto added = devices_.add(device, false, token);
  if (added == nullptr)
    return io_.refuse(x, ec::too_many_devices);
  added->grant = {x.from->grant.issuer};
  io_.commit_for(x, io_.audited(x, state_.account_row()), [this, x, token, id = added->id] {
    if (auto known = state_.known_device(id))
      devices_.announce(*known);
    io_.answer(x, wire::session{state_.id, id, token, state_.now.wall, {}, state_.account->name});
  });
}

} // namespace parley::core
