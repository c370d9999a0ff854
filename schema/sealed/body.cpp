#include "schema/sealed/body.hpp"

#include "schema/sealed/encoding.hpp"

namespace parley::sealing {

namespace {

constexpr size_t salt_bytes = 32;
constexpr size_t padding_step = 256;
constexpr size_t before_content = signature_bytes + credential_bytes + key_bytes + sizeof(seq_t);
constexpr size_t around_plaintext = salt_bytes + key_bytes + tag_bytes;

aead cipher_of(view secret) {
  return {derive(secret, "key"), bytes(nonce_bytes, '\0')};
}

bytes plaintext_of(view secret, view body) {
  need(is_secret_of(secret, body), "the secret is that of another message");
  return cipher_of(secret).decrypt(body.substr(salt_bytes + key_bytes));
}

uint64_t little_endian(view x) {
  uint64_t result = 0;
  for (auto i = x.size(); i-- > 0;)
    result = result << 8 | static_cast<unsigned char>(x[i]);
  return result;
}

/// Cap'n Proto's framing: the number of segments less one, their sizes in words, padding to a
/// word, the segments.
view without_padding(view padded) {
  reader in{padded};
  auto segments = little_endian(in.take(4)) + 1;
  uint64_t words = 0;
  for (uint64_t i = 0; i < segments; ++i)
    words += little_endian(in.take(4));
  in.take(in.position() % 8 + 8 * words);
  auto content = in.since(0);
  need(in.rest().find_first_not_of('\0') == view::npos, "the padding is not zero");
  return content;
}

} // namespace

bytes seal_body(view epoch_key, const author& by, placement where, view content, view salt) {
  auto secret = secret_of(epoch_key, salt);
  auto check = derive(secret, "check");
  auto said = by.credential + by.key.public_key() + u64(where.target) + content;
  said.resize(body_size(content.size()) - around_plaintext - signature_bytes);
  auto signature = by.key.sign("parley message", bytes_of(where.conversation) + check + said);
  return bytes{salt} + check + cipher_of(secret).encrypt(signature + said);
}

size_t body_size(size_t content_size) noexcept {
  auto steps = (before_content + content_size + padding_step - 1) / padding_step;
  return steps * padding_step + around_plaintext;
}

bytes secret_of(view epoch_key, view body) {
  return expand_with_label(epoch_key, "parley message", reader{body}.take(salt_bytes));
}

opened_body open_body(view secret, conversation_id conversation, view body) {
  auto plaintext = plaintext_of(secret, body);
  reader in{plaintext};
  auto signature = in.take(signature_bytes);
  auto credential = in.take(credential_bytes);
  auto device_key = in.take(key_bytes);
  opened_body result{owner::of(credential), in.u64(), bytes{without_padding(in.rest())}};
  verify_credential(credential, device_key);
  verify(device_key, "parley message",
         bytes_of(conversation) + check_of(body) + in.since(signature_bytes), signature);
  return result;
}

view check_of(view body) noexcept {
  return body.size() < salt_bytes + key_bytes ? view{} : body.substr(salt_bytes, key_bytes);
}

bool is_secret_of(view secret, view body) {
  return secret.size() == key_bytes && same(check_of(body), derive(secret, "check"));
}

std::optional<std::string> disclose(view secret, view body) {
  return attempt([secret, body] {
    auto plaintext = plaintext_of(secret, body);
    reader in{plaintext};
    in.take(before_content);
    return std::string{without_padding(in.rest())};
  });
}

} // namespace parley::sealing
