#pragma once

#include "schema/ids.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// How names become ids, and secrets digests and digits. All of it is libsodium's.

namespace parley {

/// Folds A-Z and checks: 1 to 64 of a-z 0-9 . _ - ; nothing if it is no name.
std::optional<std::string> normalize_name(std::string_view name);

/// BLAKE2b-128 of a normalized name.
user_id user_of(std::string_view normalized_name);

/// BLAKE2b-128 of both ids, the smaller first. Both may be the same user.
conversation_id direct_conversation(user_id a, user_id b);

/// BLAKE2b-128: repeating the request names the same room.
conversation_id room_conversation(user_id creator, device_id device, uint64_t nonce);

/// The conversation that has the reports of a user, and nothing else.
conversation_id reports_of(user_id user);

/// The source of the events about the reports of a conversation. It lies in the same shard.
constexpr user_id source_of_reports(conversation_id x) noexcept {
  return {x.high, ~x.low};
}

/// The id of a shard's keeper, which reads and writes what belongs to a shard and to no user.
constexpr user_id nobody_in(shard_id shard) noexcept {
  return {uint64_t{shard.value} << 58, 1};
}

/// The name of the account that acts for operators, and what stands for that of a deleted one.
inline constexpr std::string_view service_name = "service";
inline constexpr std::string_view deleted_name = "(deleted)";

/// BLAKE2b-64 of a program's word for it: a user's logins with the same word are one device.
/// No two users share an id, for a device is not pushed the messages that carry its own.
device_id device_of(user_id user, std::string_view word);

/// BLAKE2b-256 keyed with a secret: one of several that follow from it.
std::string derive_secret(std::string_view secret, std::string_view purpose);

/// SipHash-2-4 with a fixed key; tells one message body from another.
uint64_t digest_of(std::string_view kind, std::string_view body);

/// 32 random bytes.
std::string make_token();

/// BLAKE2b-256 of a token, as it is stored.
std::string hash_token(std::string_view token);

/// Names a token among those of a user, and tells nothing of it. `hash`: of hash_token().
uint64_t token_name(std::string_view hash);

/// What a node is asked to prove, over a connection whose server showed the certificate with this
/// SHA-256 (empty: plain text). So no server can have another one answer for it.
std::string bound_challenge(std::string_view challenge, std::string_view certificate);

/// The proof, as only somebody who knows the token's hash can make it.
std::string proof_of(std::string_view hash, std::string_view bound_challenge);

/// What tickets for files are made with, from a token's hash.
std::string ticket_key_of(std::string_view hash);

/// HMAC-SHA-256, the first 16 bytes: lets whoever has it read the file of one message until then
/// (in seconds since 1970).
std::string ticket_proof(std::string_view key, conversation_id conversation, seq_t seq,
                         int64_t until);

/// Compares in constant time.
bool same_secret(std::string_view a, std::string_view b);

/// SHA-256 of what is fed to it.
class sha256 {
public:
  sha256();

  void feed(std::string_view bytes);
  std::string finish();

private:
  /// As libsodium wants it.
  alignas(8) unsigned char state_[104];
};

/// Two digits for each byte, in lower case.
std::string to_hex(std::string_view bytes);

/// Nothing if `text` is not pairs of hexadecimal digits.
std::optional<std::string> from_hex(std::string_view text);

/// A random number other than 0.
uint64_t random_number();

/// Whether `text` is well-formed UTF-8 (RFC 3629).
bool is_utf8(std::string_view text) noexcept;

/// At most so many bytes of a text, and no part of a character.
std::string_view cut_to(std::string_view text, size_t most) noexcept;

} // namespace parley
