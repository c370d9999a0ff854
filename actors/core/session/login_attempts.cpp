#include "actors/core/session/login_attempts.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/session/request_route.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"

#include <algorithm>
#include <array>

namespace parley::core {

namespace {

/// The answer to these waits for its line.
constexpr std::array<std::string_view, 8> data_requests{
  "close-account", "delete-tenant",      "delete-conversation", "erase-user",
  "export-user",   "erase-conversation", "erase-tenant",        "delete-case"};

/// Whether a password in it is compared with that of an account.
bool tries_password(const wire::client_body& x) {
  auto login = wire::login_in(x);
  return std::holds_alternative<wire::change_password>(x)
         || (login != nullptr && login->token.empty() && login->jwt.empty());
}

constexpr rate guess_rate{limits::address_guess_every, limits::address_guesses};
constexpr rate registration_rate{limits::address_registration_every, limits::address_registrations};
constexpr rate told_rate{limits::address_told_every, limits::address_told};

} // namespace

ec login_attempts::admit(const origin& who, const wire::client_body& x, time now) {
  if (auto& from = from_->second; from.bounded) {
    if (tries_password(x) && !from.passwords.take(guess_rate, now))
      return ec::too_many_attempts;
    if (std::holds_alternative<wire::register_account>(x)
        && !from.registrations.take(registration_rate, now))
      return ec::too_many_attempts;
  }
  auto& rates = node_.user_rates;
  auto bounded = rates.bounded() && who.user && who.role == record::role::person
                 && !std::holds_alternative<wire::ack>(x);
  if (!bounded)
    return ec::none;
  if (!rate_)
    rate_ = rates.of(who.user, now);
  return rate_->take(rates.rule(), now) ? ec::none : ec::too_fast;
}

void login_attempts::watch(const origin& who, const request& x) {
  if (audit_actions[x.body.index()].empty())
    return;
  auto what = audit_action(who, x.body);
  if (what.empty())
    return;
  auto subject = named_user(x.body);
  auto user = subject.empty() ? who.name : *normalize_name(subject);
  auto deletes =
    wire::is_any<wire::delete_conversation, wire::erase_conversation, wire::delete_case>(x.body);
  watched_.push_back({x.number, what, std::move(user), tries_password(x.body),
                      what == "login-by-token" ? record::audit{} : audit_record_of(who, x.body),
                      deletes ? *wire::conversation_of(x.body) : conversation_id{}});
}

bool login_attempts::is_data_request(uint64_t number) const {
  auto at = std::ranges::find(watched_, number, &watched::number);
  return at != watched_.end() && std::ranges::count(data_requests, at->what) != 0;
}

std::optional<login_attempts::line> login_attempts::take_outcome(uint64_t number, ec outcome,
                                                                 time now) {
  auto at = std::find_if(watched_.begin(), watched_.end(),
                         [number](const watched& x) { return x.number == number; });
  if (at == watched_.end())
    return std::nullopt;
  auto x = std::move(*at);
  watched_.erase(at);
  auto& from = from_->second;
  auto attempted = outcome == ec::wrong_credentials || outcome == ec::too_many_attempts;
  if (from.bounded && x.password && !attempted)
    from.passwords.give_back(guess_rate);
  auto not_now = retry_after(outcome) && outcome != ec::too_many_attempts;
  auto comes_back = outcome == ec::none && x.what == "login-by-token";
  if (not_now || comes_back)
    return std::nullopt;
  if (outcome != ec::none || x.what == "act") { // Each HTTP request with Parley-As repeats `act`.
    auto drops = !from.told.take(told_rate, now);
    auto is_marked = from.drops_lines.exchange(drops);
    if (drops)
      return is_marked ? std::nullopt : std::optional{line{"lines-dropped", "-", ec::too_fast}};
  }
  return line{x.what, std::move(x.user), outcome, std::move(x.change), x.conversation};
}

} // namespace parley::core
