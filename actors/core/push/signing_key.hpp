#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct evp_pkey_st;

namespace parley::core {

/// The private key of a push app. It signs JSON Web Tokens (RFC 7519).
class signing_key {
public:
  /// Returns nothing unless `pem` has a private key that is not encrypted.
  static std::optional<signing_key> read(std::string_view pem);

  /// Returns a new key of the curve P-256 in PEM, or an empty text if OpenSSL fails.
  static std::string generate();

  /// The same for RSA. It is a stand-in, with three primes because those are found sooner.
  static std::string generate_rsa();

  bool is_p256() const;

  /// 0 for a key that is not RSA.
  int rsa_bits() const;

  /// Returns the 65 bytes of the uncompressed point of a P-256 key.
  std::string public_point() const;

  /// Takes JSON, and signs by ES256 or RS256 as the key is. Returns an empty text if OpenSSL fails.
  std::string sign_jwt(std::string_view header, std::string_view claims) const;

private:
  std::shared_ptr<evp_pkey_st> key_;
};

/// With the letters for URLs, and without = at the end (RFC 4648, 5).
std::string base64_for_urls(std::string_view bytes);

} // namespace parley::core
