#include "actors/chat/hasher.hpp"

#include "actors/log.hpp"
#include "schema/limits/logins.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstdio>

namespace parley {

std::optional<std::string> hash_password(std::string_view password) {
  char out[crypto_pwhash_STRBYTES];
  if (crypto_pwhash_str_alg(out, password.data(), password.size(), limits::argon2_passes,
                            limits::argon2_bytes, crypto_pwhash_ALG_ARGON2ID13)
      != 0)
    return std::nullopt;
  return std::string{out};
}

namespace {

/// What a hash in PHC format is made of, as crypto_pwhash_str_alg writes it.
struct hash_parts {
  unsigned long long passes = limits::argon2_passes;
  size_t bytes = limits::argon2_bytes;
  std::array<unsigned char, crypto_pwhash_SALTBYTES> salt{};
  std::array<unsigned char, 32> digest{};
};

template <size_t N>
bool decode(std::string_view text, std::array<unsigned char, N>& out) {
  size_t size = 0;
  return sodium_base642bin(out.data(), N, text.data(), text.size(), nullptr, &size, nullptr,
                           sodium_base64_VARIANT_ORIGINAL_NO_PADDING)
           == 0
         && size == N;
}

std::optional<hash_parts> parts_of(const std::string& hash) {
  hash_parts result;
  unsigned kib = 0;
  unsigned passes = 0;
  int end = 0;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): nine digits cannot overflow.
  if (std::sscanf(hash.c_str(), "$argon2id$v=19$m=%9u,t=%9u,p=1$%n", &kib, &passes, &end) != 2
      || end == 0)
    return std::nullopt;
  auto rest = std::string_view{hash}.substr(static_cast<size_t>(end));
  auto sign = std::min(rest.find('$'), rest.size());
  result.passes = passes;
  result.bytes = size_t{kib} << 10;
  auto whole = decode(rest.substr(0, sign), result.salt)
               && decode(rest.substr(std::min(sign + 1, rest.size())), result.digest);
  return whole ? std::optional{result} : std::nullopt;
}

} // namespace

/// Not crypto_pwhash_str_verify: that says that a password is wrong when memory runs out.
std::optional<bool> check_password(std::string_view password, const std::string& hash) {
  auto known = parts_of(hash);
  auto expected = known.value_or(hash_parts{});
  std::array<unsigned char, expected.digest.size()> found;
  if (crypto_pwhash(found.data(), found.size(), password.data(), password.size(),
                    expected.salt.data(), expected.passes, expected.bytes,
                    crypto_pwhash_ALG_ARGON2ID13)
      != 0)
    return std::nullopt;
  return sodium_memcmp(found.data(), expected.digest.data(), found.size()) == 0 && known;
}

/// A right password is not wrong because there is no memory to compare it.
void hasher_state::check(const hash_job& x, hashed& answer) const {
  if (!x.bearer.empty()) {
    auto verdict = dir->issuer_keys
                     ? dir->issuer_keys->check(x.password, x.bearer, real_clock())
                     : jwt_verdict{ec::wrong_credentials, {}, "this node takes no JSON Web Tokens"};
    if (!verdict.advice.empty())
      log::warn("event=jwt-refused text={}", verdict.advice);
    answer = {x.token,
              verdict.code,
              verdict.code == ec::none,
              {},
              std::move(verdict.subject),
              std::move(verdict.reason),
              verdict.expires};
  } else if (x.hash.empty()) {
    auto hash = hash_password(x.password);
    answer.code = hash ? ec::none : ec::overloaded;
    answer.hash = std::move(hash).value_or("");
  } else {
    auto matches = check_password(x.password, x.hash);
    answer.code = matches ? ec::none : ec::overloaded;
    answer.matches = matches.value_or(false);
  }
}

void hasher_state::work(const hash_job& x) {
  hashed answer{x.token, ec::none, false, {}};
  if (dir->hashes_waiting.load() > limits::hash_queue)
    answer.code = ec::overloaded;
  else
    check(x, answer);
  dir->hashes_waiting.fetch_sub(1);
  inbox_mails mail;
  mail.items.push_back({x.user, std::move(answer)});
  self->send(dir->shard(shard_of(x.user)), std::move(mail));
}

hasher_actor::behavior_type hasher(self_of<hasher_actor, hasher_state> self, directory_ptr dir) {
  self->state.dir = std::move(dir);
  return {
    [self](const hash_job& x) { self->state.work(x); },
  };
}

} // namespace parley
