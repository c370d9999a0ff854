#pragma once

#include "schema/error.hpp"
#include "schema/record.hpp"

#include <string>
#include <vector>

namespace parley::core {

// A renewal of service.token gives a device a new token, and leaves its earlier ones valid for a
// while. The device stays the same, so its repeated sends are recognized. Tokens are named by
// token_name().

/// Returns the hashes of all tokens that log in as this device.
std::vector<std::string> token_hashes_of(const record::account& account, const record::device& x);

/// Returns the hash of the device's token with this name, or else of its newest one.
std::string token_hash_named(const record::account& account, const record::device& x,
                             uint64_t name);

/// Returns the names of all valid tokens of the account's devices.
std::vector<uint64_t> valid_token_names(const record::account& account);

/// Returns true if `name` is of a token of the user `service` that is not valid any more.
bool has_token_ended(const record::account& account, uint64_t name);

/// Returns true if the account's `renewed_token` is valid.
bool has_renewed_token(const record::account& account);

/// Makes a new `renewed_token`. If `only` is not 0, it does so only at the first renewal, and in
/// the place of that token.
ec renew_service_token(record::account& account, uint64_t only, time_us now);

/// Ends the token named `only`, or with 0 all but the renewed one. Returns the devices that the
/// caller must forget for that.
std::vector<device_id> end_earlier_tokens(record::account& account, uint64_t only);

} // namespace parley::core
