#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "actors/core/push/credentials.hpp"
#include "actors/core/push/signing_key.hpp"
#include "schema/text/base64.hpp"

#include <openssl/evp.h>
#include <openssl/pem.h>

#include <string>

// Apps and jobs for the tests of this folder, none of which has a socket.

namespace parley::push_samples {

inline constexpr time_us noon = 1'800'000'000'000'000;
inline constexpr auto chat_in_hex = "00000000000000ab00000000000000cd";

/// Frees the key.
inline std::string pem_of(EVP_PKEY* key, const char* password = nullptr) {
  auto out = BIO_new(BIO_s_mem());
  PEM_write_bio_PrivateKey(out, key, password != nullptr ? EVP_aes_128_cbc() : nullptr, nullptr, 0,
                           nullptr, const_cast<char*>(password));
  std::string result(BIO_ctrl_pending(out), '\0');
  BIO_read(out, result.data(), static_cast<int>(result.size()));
  BIO_free(out);
  EVP_PKEY_free(key);
  return result;
}

inline std::string rsa_key(size_t bits) {
  return pem_of(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", bits));
}

inline push_app ios_app() {
  static const auto key = core::signing_key::generate();
  return {.name = "ios",
          .key = key,
          .key_id = "KEY1234567",
          .issuer = "TEAM123456",
          .topic = "org.example.chat",
          .url = "https://apns.invalid"};
}

inline push_app android_app() {
  static const auto key = rsa_key(2048);
  return {.name = "android",
          .provider = wire::push_provider::fcm,
          .key = key,
          .key_id = "0123abcd",
          .issuer = "sender@example.org",
          .topic = "chat-1",
          .url = "https://fcm.invalid",
          .token_url = "https://oauth.invalid/token"};
}

inline push_app web_app() {
  static const auto made = [] {
    push_app x{.name = "web",
               .provider = wire::push_provider::web,
               .issuer = "mailto:ops@example.org",
               .hosts = {"push.invalid", "other.invalid:8443"}};
    core::complete_app(x);
    return x;
  }();
  return made;
}

inline std::string decoded(std::string_view base64) {
  return from_base64_url(base64).value();
}

// The browser of RFC 8291, section 5.
inline constexpr auto browser_public_key =
  "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
inline constexpr auto browser_auth = "BTBZMqHH6r4Tts7J_aSIgg";

inline push_job job_for(const std::string& app, push_kind kind = push_kind::message) {
  record::push_token to{.app = app, .address = "c0ffee0123"};
  if (app == "web")
    to = {app, record::token_kind::subscription, "https://push.invalid/secret-path",
          decoded(browser_public_key), decoded(browser_auth)};
  return {.user = {1, 2},
          .user_name = "ada",
          .to = to,
          .kind = kind,
          .conversation = kind == push_kind::test ? conversation_id{} : conversation_id{0xab, 0xcd},
          .seq = 7,
          .badge = 3,
          .title = "Bob",
          .text = "Lunch?",
          .sounds = true,
          .since = noon,
          .expires = noon + 86'400'000'000};
}

} // namespace parley::push_samples
