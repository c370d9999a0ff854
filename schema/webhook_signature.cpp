#include "schema/webhook_signature.hpp"

#include "schema/text/base64.hpp"

#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <array>
#include <memory>
#include <new>

namespace parley {

// OpenSSL's, for it uses the processor's instructions for SHA-256 and libsodium does not.
std::string webhook_signature(std::string_view secret, std::string_view id, int64_t seconds,
                              std::string_view body) {
  static EVP_MAC* const hmac = EVP_MAC_fetch(nullptr, "HMAC", nullptr);
  std::unique_ptr<EVP_MAC_CTX, decltype(&EVP_MAC_CTX_free)> state{EVP_MAC_CTX_new(hmac),
                                                                  EVP_MAC_CTX_free};
  auto bytes = [](std::string_view x) { return reinterpret_cast<const unsigned char*>(x.data()); };
  std::string digest = "SHA256";
  std::array choice{OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest.data(), 0),
                    OSSL_PARAM_construct_end()};
  auto head = std::string{id} + "." + std::to_string(seconds) + ".";
  std::array<unsigned char, SHA256_DIGEST_LENGTH> mac{};
  size_t size = 0;
  if (!state || EVP_MAC_init(state.get(), bytes(secret), secret.size(), choice.data()) != 1
      || EVP_MAC_update(state.get(), bytes(head), head.size()) != 1
      || EVP_MAC_update(state.get(), bytes(body), body.size()) != 1
      || EVP_MAC_final(state.get(), mac.data(), &size, mac.size()) != 1)
    throw std::bad_alloc{};
  return "v1," + to_base64({reinterpret_cast<const char*>(mac.data()), size});
}

} // namespace parley
