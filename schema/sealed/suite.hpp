#pragma once

#include "schema/sealed/bytes.hpp"

// The primitives of MLS cipher suite 3: SHA-256, ChaCha20-Poly1305, Ed25519 and X25519. All are
// libsodium's. They throw a refusal for a key of the wrong size and for input that fails its check.

namespace parley::sealing {

inline constexpr size_t key_bytes = 32; ///< Of every key, secret and hash.
inline constexpr size_t nonce_bytes = 12;
inline constexpr size_t tag_bytes = 16; ///< What encryption adds.
inline constexpr size_t signature_bytes = 64;

bytes random_bytes(size_t size = key_bytes);

/// Compares in constant time.
bool same(view a, view b) noexcept;

bytes hash(view x);

/// HMAC, which is also HKDF-Extract.
bytes mac(view key, view x);

/// HKDF-Expand, for up to `key_bytes`.
bytes expand(view key, view info, size_t size);

/// A key and a nonce for one use of the AEAD. Nothing in Parley has associated data.
struct aead {
  bytes key;
  bytes nonce;

  bytes encrypt(view plain) const;
  bytes decrypt(view encrypted) const;
};

/// The X25519 key that belongs to a private one.
bytes public_key_of(view private_key);

/// X25519. Refuses a public key of small order.
bytes shared_secret(view private_key, view public_key);

// -- with labels (RFC 9420, 5.1.2 and 8) --------------------------------------------

bytes labelled(view label, view x);
bytes expand_with_label(view secret, view label, view context, size_t size = key_bytes);
bytes derive(view secret, view label);

/// An Ed25519 key pair.
class signer {
public:
  explicit signer(view seed);

  view seed() const;
  view public_key() const;
  bytes sign(view label, view content) const;

private:
  bytes pair_; ///< The seed, then the public key.
};

void verify(view public_key, view label, view content, view signature);

} // namespace parley::sealing
