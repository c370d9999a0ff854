#pragma once

#include "actors/core/inbox/logins/token_keys.hpp"
#include "schema/record.hpp"

#include <optional>
#include <string>
#include <vector>

// A viewer token is not stored. The API key that has issued it signs it, so it ends with that key.
// DO NOT CHANGE:
//
//   expiry (8 bytes), number of rooms (1), their ids (16 each), tenant, MAC (20)

namespace parley::core {

struct viewer_claim {
  time_us expires = 0;
  std::vector<conversation_id> rooms{};
  std::string tenant{};
};

std::string sign_viewer_token(const token_keys& keys, const record::api_key& issuer,
                              const viewer_claim& claim);

/// Returns nothing unless this API key has signed the token. It may have expired.
std::optional<viewer_claim> read_viewer_token(const token_keys& keys, const record::api_key& issuer,
                                              std::string_view token, time_us now);

} // namespace parley::core
