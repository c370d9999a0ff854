#pragma once

#include <chrono>
#include <cstddef>

// The limits of passwords, tokens and devices.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of a password: short ones are guessed, long ones cost us hashing.
inline constexpr size_t password_bytes_min = 8;
inline constexpr size_t password_bytes_max = 256;

/// Devices with a token. They are all in one row.
inline constexpr size_t devices_per_user = 16;

/// After which a device that nobody used must give the password again, by default: a
/// summer's leave is shorter, and a lost device is not a key for ever.
inline constexpr int token_days = 90;

/// Of how a user calls a device.
inline constexpr size_t device_label_bytes = 64;

/// Of a JSON Web Token, and by how much the clock of who signed it may differ.
inline constexpr size_t jwt_bytes = 16 << 10;      ///< Entra ID needs 11 KiB for its 200 groups.
inline constexpr size_t jwt_secret_bytes_min = 32; ///< RFC 7518, 3.2.
inline constexpr auto jwt_leeway = 60s;

/// The keys of an issuer, and the bytes of its key set. Providers publish two or three keys.
inline constexpr size_t jwt_keys = 32;
inline constexpr size_t jwks_bytes = 64 << 10;

/// Shorter RSA keys of a key set are left out (RFC 7518, 3.3).
inline constexpr int jwks_rsa_bits_min = 2048;

/// A key set is loaded this often, so a key that its issuer has withdrawn works no longer than
/// this.
inline constexpr auto jwks_every = 10min;

/// After a failure, or a load for an unknown key, the next such load waits this long. So strangers
/// cannot make a node flood its issuer.
inline constexpr auto jwks_pause = 30s;

/// One load of a key set may take this long.
inline constexpr auto jwks_within = 10s;

/// While the issuer cannot be reached, its last keys hold this long.
inline constexpr auto jwks_hold_for = 24h;

/// A short token holds so long by default, and at most.
inline constexpr auto short_token_for = 1h;
inline constexpr auto short_token_for_max = 24h;

/// A login by JWT lasts until the JWT expires, and at least this long.
inline constexpr auto jwt_login_for = 1h;

/// A link to a file works for this long after the user's last short token has expired, and for at
/// most twice as long.
inline constexpr auto tickets_outlast_token_for = 24h;

/// A device whose login has ended this long ago gets notifications without a sender and a text.
inline constexpr auto pushes_outlast_login_for = 7 * 24h;

/// A device token of an API key expires after this long without use, whatever --token-days says. So
/// the cluster can forget a removed key a little later.
inline constexpr auto issued_token_unused_for = 400 * 24h;
inline constexpr auto ended_issuer_kept_for = issued_token_unused_for + 30 * 24h;

/// The API keys whose short tokens one account recognizes. A further one displaces the oldest.
inline constexpr size_t issuers_per_user = 64;

/// Short tokens and tickets from before an upgrade to format 12 are accepted for so long after it,
/// which is the longest life of either.
inline constexpr auto old_tokens_for = 24h;

/// Passwords waiting to be hashed; at some 15 ms each on one core the last
/// would wait two seconds. Beyond: `overloaded`.
inline constexpr size_t hash_queue = 256;

/// Who sends requests only is believed for so long after a login, without asking the user's inbox
/// again. That often its use is noted.
inline constexpr auto quiet_login_for = 5s;
inline constexpr size_t quiet_logins_known = 10'000;
inline constexpr auto quiet_use_noted_every = 5min;

/// While its shard cannot confirm it, a service's key is accepted for so long after the last
/// confirmation. That outlasts an election, and is the longest time that a revocation may take.
inline constexpr auto unconfirmed_key_for = 10s;

/// A temporary device is forgotten when it was away for so long.
inline constexpr auto temporary_device_for = 1h;

/// What is only needed for some days goes from the disk after these, and a temporary device ends:
/// results of requests that have a name, which hold for a day at least.
inline constexpr unsigned days_kept = 7;

/// API keys of one service.
inline constexpr size_t keys_per_service = 64;

/// Argon2id, OWASP's first choice for servers (Password Storage Cheat Sheet):
/// 19 MiB, two passes, one lane.
inline constexpr size_t argon2_bytes = 19 << 20;
inline constexpr unsigned argon2_passes = 2;

/// Wrong passwords for one account: ten, then one a minute. Nobody finds a password that
/// is worth anything with 1,440 guesses a day, and who has a token needs none.
inline constexpr auto account_guess_every = 60s;
inline constexpr unsigned account_guesses = 10;

/// From one address, over all accounts: a company's people on a Monday morning.
inline constexpr auto address_guess_every = 6s;
inline constexpr unsigned address_guesses = 20;

/// Attempts to make accounts from one address: each may be a row for ever.
inline constexpr auto address_registration_every = 60s;
inline constexpr unsigned address_registrations = 20;

/// Lines of one address in the audit log besides those of who came in; it must not be
/// filled by them.
inline constexpr auto address_told_every = 60s;
inline constexpr unsigned address_told = 20;

/// Bytes of a login token, drawn at random.
inline constexpr size_t token_bytes = 32;

/// Bytes of what a node is asked to prove that it knows a token, drawn at random.
inline constexpr size_t challenge_bytes = 32;

} // namespace parley::limits
