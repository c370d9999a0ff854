#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <vector>

// The issuers of a service's API keys (schema/grant.hpp).

namespace parley::core {

inline bool can_issue_tokens(const record::api_key& x) noexcept {
  constexpr scopes needed = scope::users | scope::act;
  return (x.scopes & needed) == needed;
}

/// Gives a key that can issue tokens its issuer, and returns true if it had none.
bool assign_issuer(const inbox_state& state, record::api_key& x);

/// Call this when the account's keys have changed from `before`, and then encode the account. A key
/// that cannot issue tokens any more loses its issuer. `change` gets the orders that tell the
/// cluster's settings of each issuer with a new end. Call the result once they are durable.
std::function<void()> follow_keys(inbox_state& state, const std::vector<record::api_key>& before,
                                  effect& change);

} // namespace parley::core
