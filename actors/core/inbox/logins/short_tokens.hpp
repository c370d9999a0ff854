#pragma once

#include "actors/core/inbox/logins/token_keys.hpp"
#include "schema/record.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace parley::core {

// A short token is not stored. It is as long as the token of a device:
//
//   device (8 bytes), expiry in seconds since 1970 (4), MAC (20)
//
// The key of the MAC follows from the account's key and the token's issuer, and the account lists
// its issuers.

struct short_token_claim {
  device_id device;
  time_us expires = 0;
  uint64_t issuer = 0;

  /// Rounds the expiry up to a whole second.
  static short_token_claim of(device_id device, time_us expires, uint64_t issuer = 0) noexcept;
};

/// Gives the account a key, and a grant for the claim's issuer. Returns true if it has changed.
bool prepare_short_token(record::account& account, const short_token_claim& claim);

/// The account must be prepared for the claim.
std::string sign_short_token(const token_keys& keys, const record::account& account,
                             const short_token_claim& claim);

/// Returns nothing unless the account's key has signed the token. It may have expired.
std::optional<short_token_claim> read_short_token(const token_keys& keys,
                                                  const record::account& account,
                                                  std::string_view token, time_us now);

/// Whether the token was valid until another device's logout, and its own device is still known.
bool was_ended_by_other_device(const token_keys& keys, const record::account& account,
                               std::string_view token, time_us now);

/// Returns the unbound key of tickets for files, for a device that came with a short token. Returns
/// an empty text if the account has no key.
std::string short_ticket_key(const record::account& account, device_id device, uint64_t issuer = 0);

/// Returns the grant whose short_ticket_key() has made a ticket.
std::optional<grant> find_ticket_grant(const record::account& account, device_id device,
                                       const std::function<bool(const std::string&)>& has_made);

/// Returns the device's key of tickets from before another device's logout, or an empty text. It is
/// valid until the device's next login, so that the links on an open connection keep working.
std::string earlier_ticket_key(const record::device& x);

/// Ends all short tokens and their tickets, once the account is written.
inline void end_short_tokens(record::account& account) noexcept {
  account.token_key.clear();
  for (auto& x : account.devices)
    x.ended_token_key.clear();
}

/// Ends all short tokens at a logout. The remaining devices keep their tickets, and can be told
/// that they are still logged in.
inline void end_short_tokens_at_logout(record::account& account) {
  for (auto& x : account.devices)
    if (x.ended_token_key.empty())
      x.ended_token_key = account.token_key;
  account.token_key.clear();
}

} // namespace parley::core
