#include "actors/core/push/signing_key.hpp"

#include "actors/core/push/openssl_parts.hpp"
#include "schema/limits/push_providers.hpp"
#include "schema/text/base64.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <algorithm>
#include <array>

namespace parley::core {

namespace {

std::string coordinate_of(const BIGNUM* x) {
  std::string result(p256_bytes, '\0');
  BN_bn2binpad(x, bytes_in(result), p256_bytes);
  return result;
}

/// OpenSSL writes DER, and RFC 7518 wants the two numbers side by side.
std::string es256_of(std::string_view der) {
  auto at = bytes_of(der);
  owned<ECDSA_SIG, ECDSA_SIG_free> read{d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der.size()))};
  if (!read)
    return {};
  return coordinate_of(ECDSA_SIG_get0_r(read.get())) + coordinate_of(ECDSA_SIG_get0_s(read.get()));
}

std::string in_pem(const owned<EVP_PKEY, EVP_PKEY_free>& key) {
  owned<BIO, BIO_free> out{BIO_new(BIO_s_secmem())};
  if (!key || !out
      || PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) != 1)
    return {};
  std::string result(BIO_ctrl_pending(out.get()), '\0');
  BIO_read(out.get(), result.data(), static_cast<int>(result.size()));
  return result;
}

} // namespace

std::optional<signing_key> signing_key::read(std::string_view pem) {
  errors_cleared at_end;
  owned<BIO, BIO_free> in{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
  auto no_password = [](char*, int, int, void*) { return -1; }; // Or OpenSSL asks at the terminal.
  auto key = in ? PEM_read_bio_PrivateKey(in.get(), nullptr, no_password, nullptr) : nullptr;
  if (key == nullptr)
    return std::nullopt;
  signing_key result;
  result.key_.reset(key, EVP_PKEY_free);
  return result;
}

std::string signing_key::generate() {
  errors_cleared at_end;
  owned<EVP_PKEY, EVP_PKEY_free> key{EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256")};
  return in_pem(key);
}

std::string signing_key::generate_rsa() {
  errors_cleared at_end;
  owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context{
    EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr)};
  EVP_PKEY* made = nullptr;
  if (context && EVP_PKEY_keygen_init(context.get()) == 1
      && EVP_PKEY_CTX_set_rsa_keygen_bits(context.get(), limits::push_rsa_bits) == 1
      && EVP_PKEY_CTX_set_rsa_keygen_primes(context.get(), 3) == 1)
    EVP_PKEY_generate(context.get(), &made);
  return in_pem(owned<EVP_PKEY, EVP_PKEY_free>{made});
}

bool signing_key::is_p256() const {
  errors_cleared at_end;
  std::array<char, 64> name{};
  return EVP_PKEY_is_a(key_.get(), "EC") == 1
         && EVP_PKEY_get_group_name(key_.get(), name.data(), name.size(), nullptr) == 1
         && std::string_view{name.data()} == SN_X9_62_prime256v1;
}

int signing_key::rsa_bits() const {
  return EVP_PKEY_is_a(key_.get(), "RSA") == 1 ? EVP_PKEY_get_bits(key_.get()) : 0;
}

std::string signing_key::public_point() const {
  errors_cleared at_end;
  std::string result{"\x04"};
  for (auto name : {OSSL_PKEY_PARAM_EC_PUB_X, OSSL_PKEY_PARAM_EC_PUB_Y}) {
    BIGNUM* number = nullptr;
    if (EVP_PKEY_get_bn_param(key_.get(), name, &number) != 1)
      return {};
    result += coordinate_of(owned<BIGNUM, BN_free>{number}.get());
  }
  return result;
}

std::string signing_key::sign_jwt(std::string_view header, std::string_view claims) const {
  errors_cleared at_end;
  auto text = base64_for_urls(header) + "." + base64_for_urls(claims);
  auto size = static_cast<size_t>(EVP_PKEY_get_size(key_.get()));
  std::string signature(size, '\0');
  owned<EVP_MD_CTX, EVP_MD_CTX_free> context{EVP_MD_CTX_new()};
  if (!context || EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key_.get()) != 1
      || EVP_DigestSign(context.get(), bytes_in(signature), &size, bytes_of(text), text.size())
           != 1)
    return {};
  signature.resize(size);
  if (rsa_bits() == 0)
    signature = es256_of(signature);
  return signature.empty() ? "" : text + "." + base64_for_urls(signature);
}

std::string base64_for_urls(std::string_view bytes) {
  auto result = to_base64(bytes);
  std::erase(result, '=');
  std::ranges::replace(result, '+', '-');
  std::ranges::replace(result, '/', '_');
  return result;
}

} // namespace parley::core
