#pragma once

#include "schema/sealed/encoding.hpp"

// Encryption to a public key: HPKE (RFC 9180) in base mode, for one message, with the labels of
// RFC 9420, section 5.1.3.

namespace parley::sealing {

struct hpke_ciphertext {
  bytes kem_output;
  bytes text;

  static hpke_ciphertext read(reader& in);
  bytes encoded() const;
};

/// The private half of DeriveKeyPair.
bytes derive_private_key(view seed);

/// EncryptWithLabel and DecryptWithLabel. The context is hashed once for all recipients, because
/// that of a Welcome holds the whole tree.
class hpke_context {
public:
  hpke_context(view label, view context);

  hpke_ciphertext encrypt(view public_key, view plain) const;
  bytes decrypt(view private_key, const hpke_ciphertext& x) const;

private:
  bytes schedule_; ///< The key_schedule_context of the RFC.
};

} // namespace parley::sealing
