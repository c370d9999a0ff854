#pragma once

#include "actors/core/mail/origin.hpp"

#include <memory>
#include <utility>

namespace parley::testing {

/// Returns a caller without a real login: a user, a service, or with scopes an API key.
inline origin_ptr logged_in(origin x) {
  if (x.role == record::role::service)
    x.kind = x.scopes == scope::none ? caller_kind::service_token : caller_kind::api_key;
  else if (x.user)
    x.kind = caller_kind::user;
  return std::make_shared<const origin>(std::move(x));
}

} // namespace parley::testing
