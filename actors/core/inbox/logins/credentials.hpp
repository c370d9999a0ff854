#pragma once

#include "actors/core/inbox/inbox_state.hpp"

// The credentials of an account, and the check that an open connection still has one.

namespace parley::core {

/// `token_hash` is that of the presented token, because the user `service` may have several.
credential device_credential(const record::account& account, const record::device& device,
                             std::string_view token_hash);

credential short_token_credential(const record::account& account, device_id device);

credential key_credential(user_id service, const record::api_key& key);

/// The key must still be able to read, or the token is void.
credential viewer_credential(user_id service, const record::api_key& issuer,
                             std::vector<conversation_id> rooms);

/// Returns the credential with which `who` logged in, as it is now. Its type is `none` if it was
/// revoked. For an acting backend, the service's inbox returns the key or token, and the user's
/// inbox returns the delegation.
credential current_credential(inbox_state& state, const origin& who);

} // namespace parley::core
