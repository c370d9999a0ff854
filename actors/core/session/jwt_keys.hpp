#pragma once

#include "schema/error.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

struct evp_pkey_st;

// The keys with which issuers sign JSON Web Tokens, and the check of a signature (RFC 7518, 8037).

namespace parley {

struct jwt_key {
  std::string id; ///< Tokens name it as `kid`. A key without one is tried for every token.

  /// The only ones that it verifies. Otherwise a public key would serve as the secret of another
  /// algorithm (RFC 8725, 2.1).
  std::vector<std::string> algorithms;

  std::string secret{};                      ///< Of HS256 to HS512.
  std::shared_ptr<evp_pkey_st> public_key{}; ///< Of all others.

  bool takes(std::string_view algorithm) const;

  /// Returns whether `signature` is this key's of `text`, by an algorithm that it takes.
  bool has_signed(std::string_view text, std::string_view signature,
                  std::string_view algorithm) const;
};

using jwt_keys = std::vector<jwt_key>;

/// Reads the secret of HS256 to HS512, or public keys in PEM for another algorithm.
status read_key_file(std::string_view bytes, const std::string& algorithm, jwt_keys& out);

/// Reads a JSON Web Key Set (RFC 7517). Leaves out keys that are not for signatures, are of another
/// type than RSA, EC and OKP, or are too short. It is an error if none is left.
status read_key_set(std::string_view text, jwt_keys& out);

} // namespace parley
