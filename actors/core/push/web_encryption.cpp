#include "actors/core/push/web_encryption.hpp"

#include "actors/core/push/openssl_parts.hpp"

#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/obj_mac.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <optional>

namespace parley::core {

namespace {

using namespace std::string_literals;

constexpr size_t p256_point_bytes = 1 + 2 * p256_bytes;
constexpr size_t web_salt_bytes = 16;
constexpr size_t web_auth_bytes = 16;
constexpr int gcm_tag_bytes = 16;

struct agreed_secret {
  std::string own_public_key;
  std::string shared;
};

/// On points: importing both keys as EVP_PKEY would cost several times the arithmetic.
std::optional<agreed_secret> agree_on_p256(std::string_view private_key, std::string_view other) {
  static const auto* const curve = EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1);
  owned<BN_CTX, BN_CTX_free> context{BN_CTX_new()};
  owned<BIGNUM, BN_clear_free> scalar{BN_bin2bn(bytes_of(private_key), p256_bytes, nullptr)};
  owned<EC_POINT, EC_POINT_free> theirs{EC_POINT_new(curve)};
  owned<EC_POINT, EC_POINT_free> ours{EC_POINT_new(curve)};
  owned<EC_POINT, EC_POINT_clear_free> shared{EC_POINT_new(curve)};
  if (!context || !scalar || !theirs || !ours || !shared)
    return std::nullopt;
  BN_set_flags(scalar.get(), BN_FLG_CONSTTIME);
  auto write = [&context](const EC_POINT* x, std::string& to) {
    to.resize(p256_point_bytes);
    return EC_POINT_point2oct(curve, x, POINT_CONVERSION_UNCOMPRESSED, bytes_in(to), to.size(),
                              context.get())
           == to.size();
  };
  agreed_secret result;
  // Reading a point checks that it is on the curve.
  if (EC_POINT_oct2point(curve, theirs.get(), bytes_of(other), other.size(), context.get()) != 1
      || EC_POINT_mul(curve, ours.get(), scalar.get(), nullptr, nullptr, context.get()) != 1
      || EC_POINT_mul(curve, shared.get(), nullptr, theirs.get(), scalar.get(), context.get()) != 1
      || !write(ours.get(), result.own_public_key) || !write(shared.get(), result.shared))
    return std::nullopt;
  result.shared = result.shared.substr(1, p256_bytes);
  return result;
}

/// Takes the first 16 bytes of `key` and the first 12 of `nonce`. The tag follows the ciphertext.
std::string seal_record(std::string_view key, std::string_view nonce, std::string_view plain) {
  owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> context{EVP_CIPHER_CTX_new()};
  std::string result(plain.size() + gcm_tag_bytes, '\0');
  auto tag = bytes_in(result) + plain.size();
  auto size = static_cast<int>(plain.size());
  auto x = context.get();
  auto done =
    x != nullptr
    && EVP_EncryptInit_ex(x, EVP_aes_128_gcm(), nullptr, bytes_of(key), bytes_of(nonce)) == 1
    && EVP_EncryptUpdate(x, bytes_in(result), &size, bytes_of(plain), size) == 1
    && EVP_EncryptFinal_ex(x, tag, &size) == 1
    && EVP_CIPHER_CTX_ctrl(x, EVP_CTRL_GCM_GET_TAG, gcm_tag_bytes, tag) == 1;
  return done ? result : "";
}

} // namespace

message_secrets message_secrets::draw() {
  errors_cleared at_end;
  std::string bytes(p256_bytes + web_salt_bytes, '\0');
  if (RAND_priv_bytes(bytes_in(bytes), static_cast<int>(bytes.size())) != 1)
    return {};
  return {bytes.substr(0, p256_bytes), bytes.substr(p256_bytes)};
}

std::string encrypt_for_browser(std::string_view plain, std::string_view public_key,
                                std::string_view auth, const message_secrets& with) {
  errors_cleared at_end;
  if (public_key.size() != p256_point_bytes || auth.size() != web_auth_bytes
      || with.private_key.size() != p256_bytes || with.salt.size() != web_salt_bytes)
    return {};
  auto agreed = agree_on_p256(with.private_key, public_key);
  if (!agreed)
    return {};
  // HKDF twice, as RFC 8291 spells it out in 3.4. No output needs a second block.
  auto info = "WebPush: info\0"s + std::string{public_key} + agreed->own_public_key + "\1";
  auto combined = keyed_hash(auth, agreed->shared);
  auto material = keyed_hash(combined, info);
  auto extracted = keyed_hash(with.salt, material);
  auto key = keyed_hash(extracted, "Content-Encoding: aes128gcm\0\1"s);
  auto nonce = keyed_hash(extracted, "Content-Encoding: nonce\0\1"s);
  if (combined.empty() || material.empty() || extracted.empty() || key.empty() || nonce.empty())
    return {};
  auto sealed = seal_record(key, nonce, std::string{plain} + "\2"); // 2 ends the last record.
  if (sealed.empty())
    return {};
  auto record_size = "\0\0\x10\0"s; // 4,096.
  return with.salt + record_size + static_cast<char>(p256_point_bytes) + agreed->own_public_key
         + sealed;
}

std::string keyed_hash(std::string_view key, std::string_view text) {
  std::string result(SHA256_DIGEST_LENGTH, '\0');
  auto made = HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytes_of(text),
                   text.size(), bytes_in(result), nullptr);
  return made == nullptr ? "" : result;
}

} // namespace parley::core
