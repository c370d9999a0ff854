#pragma once

#include "schema/command.hpp"
#include "schema/text/month.hpp"

#include <string_view>

namespace parley {

/// An outcome has only a code. Returns what that means for this command, or an empty text if the
/// code's own text says it.
inline std::string_view explain_refusal(const command_body& x, ec code) {
  auto key = std::get_if<add_key>(&x);
  auto succeeds = key != nullptr && !key->successor_of.empty();
  if (key != nullptr && code == ec::conflict)
    return "all keys of a service must have the tenant of its first key, or none; give the same "
           "--tenant, or name another service for this key";
  if (key != nullptr && code == ec::token_expired)
    return "the key has expired, and a new secret keeps the expiry; give --expires too";
  if (succeeds && code == ec::no_request)
    return "the service has no key named as in --successor-of";
  if (succeeds && code == ec::forbidden)
    return "a successor needs the scopes users and act";
  if (is_any<remove_key>(x) && code == ec::no_request)
    return "the service has no key of this name";
  if (is_any<reset_password>(x) && code == ec::forbidden)
    return "this account belongs to the app, so only its backend or identity provider logs it in";
  if (is_any<show_usage>(x) && code == ec::not_found)
    return "there is no such tenant";
  if (is_any<show_usage>(x) && code == ec::malformed)
    return month_form;
  if (is_any<change_service_token>(x) && code == ec::unchanged)
    return "service.token has not been renewed: run this without --finish first";
  if (is_any<change_service_token>(x) && code == ec::too_many)
    return "too many earlier tokens are valid: revoke them with --finish first";
  return {};
}

} // namespace parley
