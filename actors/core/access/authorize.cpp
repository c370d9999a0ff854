#include "actors/core/access/authorize.hpp"

#include "actors/core/access/access_table.hpp"
#include "actors/core/access/forbidden.hpp"
#include "schema/avatar.hpp"
#include "schema/identity.hpp"

#include <bit>

namespace parley::core {

namespace {

complaint beyond_ticket() {
  return forbidden("a ticket allows only the file or profile that it was made for",
                   "log in with a token for other requests");
}

std::string first_scope_of(scopes x) {
  return "the scope '" + std::string{scope::names[std::countr_zero(x)]} + "'";
}

complaint wrong_kind(caller_kind kind, const access::rule& rule) {
  if (kind == caller_kind::anonymous)
    return ec::login_first;
  if (kind == caller_kind::file_ticket)
    return beyond_ticket();
  if (kind == caller_kind::viewer)
    return forbidden("a viewer token allows only watching and reading its rooms",
                     "log in with a user's token for other requests");
  if (rule.callers.contains(caller_kind::user))
    return forbidden("only the devices of people have keys and push tokens",
                     "send this request with the user's own token");
  auto from_backend = kind == caller_kind::acting_backend
                        ? "send it without Parley-As or actFor"
                        : "send it from your backend, with an API key";
  if (rule.callers.contains(caller_kind::service_token))
    return forbidden("only a service may ask this", from_backend);
  return forbidden("this needs an API key with " + first_scope_of(rule.key.all_of), from_backend);
}

complaint check_scopes(const origin& who, const access::key_rule& rule) {
  auto acts = who.kind == caller_kind::acting_backend;
  if (rule.admits(who.scopes) || (acts && (who.scopes & scope::act) != 0))
    return ec::none;
  if (!rule.allowed && !acts)
    return forbidden("this request needs a user",
                     "send a user's token, or add the header Parley-As (scope 'act')");
  return forbidden("the API key lacks "
                     + first_scope_of(acts ? scope::act : rule.all_of & ~who.scopes),
                   "use a key that has it");
}

/// Returns the file or profile that the request reads, as a ticket names it.
wire::cursor ticket_target(const wire::client_body& x) {
  if (auto file = std::get_if<wire::get_file>(&x))
    return {file->conversation, file->seq};
  auto profile = std::get_if<wire::ask_profile>(&x);
  auto name =
    normalize_name(profile != nullptr ? profile->name : std::get<wire::get_avatar>(x).name);
  return name ? avatar_place(user_of(*name)) : wire::cursor{};
}

complaint apply_rule(const origin& who, const wire::client_body& x, bool with_scopes) {
  auto& rule = access::rule_for(x);
  if (!rule.callers.contains(who.kind))
    return wrong_kind(who.kind, rule);
  if (who.kind == caller_kind::file_ticket && !rule.callers.contains(caller_kind::anonymous)
      && ticket_target(x) != who.file)
    return beyond_ticket();
  if (rule.callers.spans_tenants && who.bound)
    return access::check_unbound(who);
  if (with_scopes && (who.kind == caller_kind::api_key || who.kind == caller_kind::acting_backend))
    if (auto wrong = check_scopes(who, rule.key); wrong != ec::none)
      return wrong;
  return rule.fields == access::unchecked ? ec::none : rule.fields(who, x);
}

/// Most requests, such as a user's messages and acknowledgements, need only this much.
bool is_unconditional(const origin& who, const wire::client_body& x) {
  auto& rule = access::rule_for(x);
  return who.kind == caller_kind::user && rule.callers.contains(caller_kind::user)
         && rule.fields == access::unchecked;
}

} // namespace

complaint authorize(const origin& who, const wire::client_body& x) {
  return is_unconditional(who, x) ? ec::none : apply_rule(who, x, true);
}

complaint authorize_forwarded(const origin& who, const wire::client_body& x) {
  // A forwarded `resolve` is the session's own: it fetches the id secret, also for a login, or has
  // the room's id in place of a user's key.
  return is_unconditional(who, x) || std::holds_alternative<wire::resolve>(x)
           ? ec::none
           : apply_rule(who, x, false);
}

} // namespace parley::core
