#include "schema/sealed/hpke.hpp"

#include "schema/sealed/suite.hpp"

namespace parley::sealing {

namespace {

/// LabeledExtract and LabeledExpand under one suite_id.
struct labelled_kdf {
  view suite;

  bytes extract(view salt, view label, view x) const {
    return mac(salt, bytes{"HPKE-v1"} + suite + label + x);
  }

  bytes expand(view key, view label, view info, size_t size = key_bytes) const {
    return sealing::expand(key, u16(size) + "HPKE-v1" + suite + label + info, size);
  }
};

// DHKEM(X25519) is 0x20, HKDF-SHA256 is 1, ChaCha20-Poly1305 is 3.
constexpr labelled_kdf kem_kdf{{"KEM\0\x20", 5}};
constexpr labelled_kdf hpke_kdf{{"HPKE\0\x20\0\1\0\3", 10}};

aead key_schedule(view schedule, view agreed, view kem_output, view recipient) {
  auto shared = kem_kdf.expand(kem_kdf.extract({}, "eae_prk", agreed), "shared_secret",
                               bytes{kem_output} + recipient);
  auto secret = hpke_kdf.extract(shared, "secret", {});
  return {hpke_kdf.expand(secret, "key", schedule),
          hpke_kdf.expand(secret, "base_nonce", schedule, nonce_bytes)};
}

} // namespace

hpke_ciphertext hpke_ciphertext::read(reader& in) {
  return {bytes{in.sized()}, bytes{in.sized()}};
}

bytes hpke_ciphertext::encoded() const {
  return sized(kem_output) + sized(text);
}

bytes derive_private_key(view seed) {
  return kem_kdf.expand(kem_kdf.extract({}, "dkp_prk", seed), "sk", {});
}

hpke_context::hpke_context(view label, view context)
    : schedule_(u8(0) + hpke_kdf.extract({}, "psk_id_hash", {})
                + hpke_kdf.extract({}, "info_hash", labelled(label, context))) {
  // nop
}

hpke_ciphertext hpke_context::encrypt(view public_key, view plain) const {
  auto ephemeral = random_bytes();
  auto kem_output = public_key_of(ephemeral);
  auto cipher =
    key_schedule(schedule_, shared_secret(ephemeral, public_key), kem_output, public_key);
  return {kem_output, cipher.encrypt(plain)};
}

bytes hpke_context::decrypt(view private_key, const hpke_ciphertext& x) const {
  auto agreed = shared_secret(private_key, x.kem_output);
  return key_schedule(schedule_, agreed, x.kem_output, public_key_of(private_key)).decrypt(x.text);
}

} // namespace parley::sealing
