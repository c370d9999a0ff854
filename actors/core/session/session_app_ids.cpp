#include "actors/core/session/session.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

// How a session turns an app's ids into names before it routes a request. That needs the id secret,
// which the keeper of shard 0 has. The first request that needs it on a node waits for it.

namespace parley::core {

namespace {

/// Returns the app's id that takes the place of the request's name, or an empty text.
std::string_view app_id_in(const wire::client_body& x) {
  if (auto user = std::get_if<wire::put_user>(&x))
    return user->id;
  if (auto token = std::get_if<wire::issue_token>(&x))
    return token->id;
  auto account = std::get_if<wire::import_account>(&x);
  return account != nullptr ? account->id : std::string_view{};
}

wire::client_body with_name(wire::client_body x, std::string_view name) {
  x.visit([name](auto& y) {
    if constexpr (requires { y.name = name; })
      y.name = name;
  });
  return x;
}

} // namespace

bool session::uses_app_ids(const wire::client_body& x) const {
  if (auto login = wire::login_in(x))
    return !login->jwt.empty();
  return std::holds_alternative<wire::resolve>(x) || !app_id_in(x).empty()
         || !room_key_in(x).empty();
}

std::string_view session::room_key_in(const wire::client_body& x) {
  if (auto room = std::get_if<wire::create_room>(&x))
    return room->key;
  auto batch = std::get_if<wire::import_batch>(&x);
  return batch != nullptr ? batch->key : std::string_view{};
}

/// Returns whether the request goes on. If not, it is answered or waits for the secret.
bool session::take_app_ids(request& x) {
  auto known = node_.id_secret.load();
  auto is_login = wire::login_in(x.body) != nullptr;
  if (!known && (!is_login || node_.jwt_ids)) {
    await_id_secret(std::move(x));
    return false;
  }
  std::string_view secret = known ? *known : std::string_view{};
  if (std::holds_alternative<wire::resolve>(x.body)) {
    if (!who_->is_service())
      return ask_inbox_for_room(x, secret);
    answer_resolve(x, secret);
    return false;
  }
  if (auto id = app_id_in(x.body); !id.empty())
    replace_body(x, with_name(x.body, derived_name(secret, id, who_->tenant)));
  auto wrong = is_login ? name_by_jwt(x, secret) : complaint{ec::none};
  if (wrong != ec::none)
    refuse(x.number, wrong.code, wrong.text);
  return wrong == ec::none;
}

/// Gives a login the name that its token claims. The user's inbox has the token checked.
complaint session::name_by_jwt(request& x, std::string_view secret) const {
  auto& login = *wire::login_in(x.body);
  auto name = normalize_name(login.name);
  if (node_.jwt_ids) {
    // A wrong name is refused only after the signature is checked. Otherwise anybody could try
    // with forged tokens which id is behind a name.
    auto tenant = tenant_named_in(x.body);
    if (node_.tenant_of_jwt && !is_tenant_name(tenant))
      return {ec::wrong_credentials, "the token must name a tenant, in a text of 1 to "
                                       + std::to_string(limits::tenant_bytes) + " bytes"};
    if (auto code = node_.refusal_for(record::format_with_policy);
        !tenant.empty() && code != ec::none)
      return code;
    auto derived = derived_name(secret, node_.subject_of_jwt(login.jwt), tenant);
    name = login.name.empty() || name == derived ? derived : "-";
  } else if (login.name.empty() && node_.subject_of_jwt) {
    name = normalize_name(node_.subject_of_jwt(login.jwt));
  }
  if (!name || (!node_.jwt_ids && is_derived_name(*name)))
    return {
      ec::wrong_credentials,
      "the name, and so the token's subject, must be 1 to 64 of a-z 0-9 . _ - unless the node runs with --jwt-ids"};
  if (login.name != *name)
    replace_body(x, with_name(x.body, *name));
  return ec::none;
}

/// A JSON Web Token decides the tenant, whatever else the login says.
std::string session::tenant_named_in(const wire::client_body& x) const {
  auto login = wire::login_in(x);
  if (login == nullptr || login->jwt.empty())
    return std::string{login != nullptr ? login->tenant : ""};
  return node_.tenant_of_jwt ? node_.tenant_of_jwt(login->jwt) : "";
}

/// A room's id can be enough to join it, so the inbox decides whether this user may learn it.
bool session::ask_inbox_for_room(request& x, std::string_view secret) {
  if (auto code = node_.refusal_for(record::format_with_app_settings); code != ec::none) {
    refuse(x.number, code);
    return false;
  }
  auto key = std::get<wire::resolve>(x.body).text.substr(room_key_mark.size());
  replace_body(x, wire::resolve{in_hex(room_of_key(secret, key, who_->tenant))});
  return true;
}

void session::answer_resolve(const request& x, std::string_view secret) {
  auto text = std::get<wire::resolve>(x.body).text;
  std::string_view tenant = who_->tenant;
  if (text.starts_with(no_tenant_mark)) {
    text.remove_prefix(no_tenant_mark.size());
    tenant = {};
  }
  if (text.starts_with(room_key_mark))
    return answer(x.number, wire::resolved{.room = room_of_key(
                                             secret, text.substr(room_key_mark.size()), tenant)});
  auto name = derived_name(secret, text.substr(app_id_mark.size()), tenant);
  answer(x.number, wire::resolved{.name = name});
}

/// The question has the number of the request, so a refusal or a lost answer ends the request.
void session::await_id_secret(request&& x) {
  constexpr shard_id home{0};
  if (auto code = node_.refusal_for(record::format_with_apps); code != ec::none)
    return refuse(x.number, code);
  if (!credit_.take(x, home, heard_at_))
    return refuse(x.number, ec::no_credit);
  if (wire::login_in(x.body) != nullptr)
    phase_ = phase::logging_in;
  request question{x.number, {}, {}};
  replace_body(question, wire::resolve{});
  post(nobody_in(home), std::move(question));
  awaiting_.push_back(std::move(x));
}

void session::learn_id_secret(const std::string& secret) {
  node_.id_secret = std::make_shared<const std::string>(secret);
  for (auto& x : std::exchange(awaiting_, {})) {
    (void)credit_.give_back(x.number);
    if (wire::login_in(x.body) != nullptr)
      phase_ = phase::greeted;
    take(std::move(x));
  }
  send_out();
}

void session::stop_awaiting(uint64_t number) {
  std::erase_if(awaiting_, [number](const request& x) { return x.number == number; });
}

} // namespace parley::core
