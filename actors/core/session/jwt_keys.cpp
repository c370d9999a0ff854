#include "actors/core/session/jwt_keys.hpp"

#include "schema/limits/logins.hpp"
#include "schema/text/base64.hpp"

#include <nlohmann/json.hpp>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/hmac.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>

#include <algorithm>
#include <array>

namespace parley {

namespace {

template <auto Free>
struct freed_by {
  void operator()(auto* x) const {
    Free(x);
  }
};

template <class T, auto Free>
using owned = std::unique_ptr<T, freed_by<Free>>;

using key_ptr = std::shared_ptr<EVP_PKEY>;

const unsigned char* octets(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

owned<BIGNUM, BN_free> big_number(std::string_view bytes) {
  return owned<BIGNUM, BN_free>{BN_bin2bn(octets(bytes), static_cast<int>(bytes.size()), nullptr)};
}

// -- signatures -------------------------------------------------------------------------------

/// Returns null for EdDSA, which hashes by itself.
const EVP_MD* digest_of(std::string_view algorithm) {
  if (algorithm.ends_with("256"))
    return EVP_sha256();
  if (algorithm.ends_with("384"))
    return EVP_sha384();
  return algorithm.ends_with("512") ? EVP_sha512() : nullptr;
}

/// A token has R and S side by side, and OpenSSL wants DER. Returns nothing for another length.
std::string ecdsa_in_der(std::string_view signature, const EVP_PKEY* key) {
  auto half = static_cast<size_t>(EVP_PKEY_get_bits(key) + 7) / 8;
  owned<ECDSA_SIG, ECDSA_SIG_free> both{ECDSA_SIG_new()};
  if (signature.size() != 2 * half || !both)
    return {};
  ECDSA_SIG_set0(both.get(), big_number(signature.substr(0, half)).release(),
                 big_number(signature.substr(half)).release());
  std::string result(static_cast<size_t>(std::max(i2d_ECDSA_SIG(both.get(), nullptr), 0)), '\0');
  auto at = reinterpret_cast<unsigned char*>(result.data());
  return !result.empty() && i2d_ECDSA_SIG(both.get(), &at) > 0 ? result : "";
}

bool is_signature(std::string_view signature, std::string_view text, EVP_PKEY* key,
                  const EVP_MD* digest) {
  owned<EVP_MD_CTX, EVP_MD_CTX_free> check{EVP_MD_CTX_new()};
  auto is_right =
    check && EVP_DigestVerifyInit(check.get(), nullptr, digest, nullptr, key) == 1
    && EVP_DigestVerify(check.get(), octets(signature), signature.size(), octets(text), text.size())
         == 1;
  ERR_clear_error();
  return is_right;
}

bool is_mac(std::string_view signature, std::string_view text, std::string_view secret,
            const EVP_MD* digest) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
  unsigned size = 0;
  auto made = HMAC(digest, secret.data(), static_cast<int>(secret.size()), octets(text),
                   text.size(), mac.data(), &size);
  return made != nullptr && size == signature.size()
         && CRYPTO_memcmp(mac.data(), signature.data(), size) == 0;
}

// -- keys in PEM ------------------------------------------------------------------------------

bool fits(const EVP_PKEY* key, std::string_view algorithm) {
  auto type = EVP_PKEY_get_base_id(key);
  if (algorithm == "EdDSA")
    return type == EVP_PKEY_ED25519 || type == EVP_PKEY_ED448;
  return type == (algorithm.starts_with("RS") ? EVP_PKEY_RSA : EVP_PKEY_EC);
}

/// Returns null if the text does not begin with a public key.
key_ptr key_in_pem(std::string_view text) {
  if (!text.substr(0, text.find('\n')).ends_with("PUBLIC KEY-----"))
    return nullptr;
  owned<BIO, BIO_free> in{BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))};
  key_ptr result{PEM_read_bio_PUBKEY(in.get(), nullptr, nullptr, nullptr), EVP_PKEY_free};
  ERR_clear_error();
  return result;
}

// -- keys in JSON -----------------------------------------------------------------------------

std::string text_in(const nlohmann::json& x, const char* name) {
  auto at = x.find(name);
  return at != x.end() && at->is_string() ? at->get<std::string>() : "";
}

std::string bytes_in(const nlohmann::json& x, const char* name) {
  return from_base64_url(text_in(x, name)).value_or("");
}

key_ptr key_of(const char* type, OSSL_PARAM_BLD* values) {
  owned<OSSL_PARAM, OSSL_PARAM_free> parameters{OSSL_PARAM_BLD_to_param(values)};
  owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> maker{EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr)};
  EVP_PKEY* made = nullptr;
  if (parameters && maker && EVP_PKEY_fromdata_init(maker.get()) == 1)
    EVP_PKEY_fromdata(maker.get(), &made, EVP_PKEY_PUBLIC_KEY, parameters.get());
  ERR_clear_error();
  return {made, EVP_PKEY_free};
}

/// The key's type and curve decide its algorithms. Returns one without a public key if it is of no
/// use.
jwt_key key_in_json(const nlohmann::json& x) {
  owned<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> values{OSSL_PARAM_BLD_new()};
  jwt_key result{text_in(x, "kid"), {}};
  auto type = text_in(x, "kty");
  auto curve = text_in(x, "crv");
  auto point = bytes_in(x, "x");
  if (type == "RSA") {
    auto modulus = big_number(bytes_in(x, "n"));
    auto exponent = big_number(bytes_in(x, "e"));
    OSSL_PARAM_BLD_push_BN(values.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
    OSSL_PARAM_BLD_push_BN(values.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
    result.algorithms = {"RS256", "RS384", "RS512"};
    if (BN_num_bits(modulus.get()) >= limits::jwks_rsa_bits_min && BN_num_bits(exponent.get()) > 1)
      result.public_key = key_of("RSA", values.get());
  } else if (type == "EC" && (curve == "P-256" || curve == "P-384" || curve == "P-521")) {
    point = '\x04' + point + bytes_in(x, "y");
    OSSL_PARAM_BLD_push_utf8_string(values.get(), OSSL_PKEY_PARAM_GROUP_NAME, curve.c_str(), 0);
    OSSL_PARAM_BLD_push_octet_string(values.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                     point.size());
    result.algorithms = {curve == "P-521" ? "ES512" : "ES" + curve.substr(2)};
    result.public_key = key_of("EC", values.get());
  } else if (type == "OKP" && (curve == "Ed25519" || curve == "Ed448")) {
    OSSL_PARAM_BLD_push_octet_string(values.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                     point.size());
    result.algorithms = {"EdDSA", curve}; // RFC 9864 names the algorithm after the curve.
    result.public_key = key_of(curve.c_str(), values.get());
  }
  if (auto only = text_in(x, "alg"); !only.empty())
    std::erase_if(result.algorithms, [&only](const std::string& y) { return y != only; });
  return result;
}

} // namespace

bool jwt_key::takes(std::string_view algorithm) const {
  return std::ranges::count(algorithms, algorithm) != 0;
}

bool jwt_key::has_signed(std::string_view text, std::string_view signature,
                         std::string_view algorithm) const {
  if (!takes(algorithm))
    return false;
  auto digest = digest_of(algorithm);
  if (!public_key)
    return is_mac(signature, text, secret, digest);
  if (algorithm.starts_with("ES"))
    return is_signature(ecdsa_in_der(signature, public_key.get()), text, public_key.get(), digest);
  return is_signature(signature, text, public_key.get(), digest);
}

status read_key_file(std::string_view bytes, const std::string& algorithm, jwt_keys& out) {
  constexpr std::string_view begin = "-----BEGIN ";
  if (algorithm.starts_with("HS")) {
    if (bytes.starts_with(begin))
      return {ec::malformed, "a public key cannot be used as the secret for " + algorithm};
    if (bytes.size() < limits::jwt_secret_bytes_min)
      return {ec::malformed, "a secret must have at least "
                               + std::to_string(limits::jwt_secret_bytes_min) + " bytes"};
    out = {{{}, {algorithm}, std::string{bytes}}};
    return {};
  }
  out.clear();
  size_t blocks = 0;
  for (auto at = bytes.find(begin); at != std::string_view::npos; at = bytes.find(begin, at + 1)) {
    auto key = key_in_pem(bytes.substr(at));
    if (key && fits(key.get(), algorithm))
      out.push_back({{}, {algorithm}, {}, std::move(key)});
    else if (bytes.substr(at).starts_with("-----BEGIN PUBLIC KEY-----"))
      return {ec::malformed,
              "key " + std::to_string(blocks + 1) + " is not a public key for " + algorithm};
    ++blocks;
  }
  if (out.empty())
    return {ec::malformed, algorithm + " needs a public key of its kind in PEM"};
  if (out.size() > limits::jwt_keys)
    return {ec::too_large, "it has more than " + std::to_string(limits::jwt_keys) + " keys"};
  return {};
}

status read_key_set(std::string_view text, jwt_keys& out) {
  if (text.size() > limits::jwks_bytes)
    return {ec::too_large, "it has more than " + std::to_string(limits::jwks_bytes) + " bytes"};
  auto set = nlohmann::json::parse(text, nullptr, false);
  if (auto address = text_in(set, "jwks_uri"); !address.empty())
    return {ec::malformed, "it describes the issuer, whose keys are at " + address};
  if (!set.is_object() || !set["keys"].is_array())
    return {ec::malformed, R"(it is not a key set: expected {"keys": [...]} in JSON, of up to )"
                             + std::to_string(limits::jwks_bytes) + " bytes"};
  if (set["keys"].size() > limits::jwt_keys)
    return {ec::too_large, "it has more than " + std::to_string(limits::jwt_keys) + " keys"};
  out.clear();
  for (auto& x : set["keys"]) {
    auto key = key_in_json(x);
    auto use = text_in(x, "use");
    if (key.public_key && !key.algorithms.empty() && (use.empty() || use == "sig"))
      out.push_back(std::move(key));
  }
  if (out.empty())
    return {ec::malformed, "it has no key for signatures by RS256 to RS512 (of at least "
                             + std::to_string(limits::jwks_rsa_bits_min)
                             + " bits), ES256 to ES512 or EdDSA"};
  return {};
}

} // namespace parley
