#pragma once

#include <string>
#include <string_view>

// Message encryption for Web Push (RFC 8291), in one record of aes128gcm (RFC 8188).

namespace parley::core {

/// The secrets that the sender draws anew for each message.
struct message_secrets {
  std::string private_key; ///< 32 bytes.
  std::string salt;        ///< 16 bytes.

  /// Both are empty if the system has no randomness.
  static message_secrets draw();
};

/// Returns the body of a request, which is 103 bytes longer than `plain`. `public_key` and `auth`
/// are those of the subscription. Returns an empty text if the key is no point of P-256.
std::string encrypt_for_browser(std::string_view plain, std::string_view public_key,
                                std::string_view auth, const message_secrets& with);

/// HMAC with SHA-256. Returns an empty text if OpenSSL fails.
std::string keyed_hash(std::string_view key, std::string_view text);

} // namespace parley::core
