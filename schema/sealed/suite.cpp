#include "schema/sealed/suite.hpp"

#include "schema/sealed/encoding.hpp"

#include <sodium.h>

namespace parley::sealing {

namespace {

/// Selects the fastest code for this processor.
[[maybe_unused]] const int sodium_started = sodium_init();

unsigned char* out(bytes& x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

const unsigned char* in(view x) {
  return reinterpret_cast<const unsigned char*>(x.empty() ? "" : x.data());
}

const unsigned char* in(view x, size_t size) {
  need(x.size() == size, "a key, nonce or signature has the wrong size");
  return in(x);
}

} // namespace

void wipe(void* memory, size_t size) noexcept {
  sodium_memzero(memory, size);
}

bytes random_bytes(size_t size) {
  bytes result(size, '\0');
  randombytes_buf(result.data(), size);
  return result;
}

bool same(view a, view b) noexcept {
  return a.size() == b.size() && sodium_memcmp(in(a), in(b), a.size()) == 0;
}

bytes hash(view x) {
  bytes result(key_bytes, '\0');
  crypto_hash_sha256(out(result), in(x), x.size());
  return result;
}

bytes mac(view key, view x) {
  bytes result(key_bytes, '\0');
  crypto_auth_hmacsha256_state state;
  crypto_auth_hmacsha256_init(&state, in(key), key.size());
  crypto_auth_hmacsha256_update(&state, in(x), x.size());
  crypto_auth_hmacsha256_final(&state, out(result));
  wipe(&state, sizeof state);
  return result;
}

bytes expand(view key, view info, size_t size) {
  need(size <= key_bytes, "a derived secret is longer than a hash");
  auto result = mac(key, bytes{info} + u8(1));
  result.resize(size);
  return result;
}

bytes aead::encrypt(view plain) const {
  bytes result(plain.size() + tag_bytes, '\0');
  crypto_aead_chacha20poly1305_ietf_encrypt(out(result), nullptr, in(plain), plain.size(), nullptr,
                                            0, nullptr, in(nonce, nonce_bytes), in(key, key_bytes));
  return result;
}

bytes aead::decrypt(view encrypted) const {
  need(encrypted.size() >= tag_bytes, "a ciphertext is cut short");
  bytes result(encrypted.size(), '\0'); // Never so short that it escapes wiping.
  auto failed = crypto_aead_chacha20poly1305_ietf_decrypt(
    out(result), nullptr, nullptr, in(encrypted), encrypted.size(), nullptr, 0,
    in(nonce, nonce_bytes), in(key, key_bytes));
  need(failed == 0, "a ciphertext does not decrypt");
  result.resize(encrypted.size() - tag_bytes);
  return result;
}

bytes public_key_of(view private_key) {
  bytes result(key_bytes, '\0');
  crypto_scalarmult_base(out(result), in(private_key, key_bytes));
  return result;
}

bytes shared_secret(view private_key, view public_key) {
  bytes result(key_bytes, '\0');
  need(crypto_scalarmult(out(result), in(private_key, key_bytes), in(public_key, key_bytes)) == 0,
       "a public key has small order");
  return result;
}

bytes labelled(view label, view x) {
  return sized(bytes{"MLS 1.0 "} + label) + sized(x);
}

bytes expand_with_label(view secret, view label, view context, size_t size) {
  return expand(secret, u16(size) + labelled(label, context), size);
}

bytes derive(view secret, view label) {
  return expand_with_label(secret, label, {});
}

signer::signer(view seed) : pair_(crypto_sign_SECRETKEYBYTES, '\0') {
  bytes unused(key_bytes, '\0');
  crypto_sign_seed_keypair(out(unused), out(pair_), in(seed, key_bytes));
}

view signer::seed() const {
  return view{pair_}.substr(0, key_bytes);
}

view signer::public_key() const {
  return view{pair_}.substr(key_bytes);
}

bytes signer::sign(view label, view content) const {
  bytes result(signature_bytes, '\0');
  auto message = labelled(label, content);
  crypto_sign_detached(out(result), nullptr, in(message), message.size(), in(pair_));
  return result;
}

void verify(view public_key, view label, view content, view signature) {
  auto message = labelled(label, content);
  auto failed = crypto_sign_verify_detached(in(signature, signature_bytes), in(message),
                                            message.size(), in(public_key, key_bytes));
  need(failed == 0, "a signature is wrong");
}

} // namespace parley::sealing
