#include "actors/core/inbox/logins/viewer_tokens.hpp"

#include "schema/identity.hpp"
#include "schema/keys.hpp"

namespace parley::core {

namespace {

constexpr size_t viewer_head_bytes = sizeof(time_us) + 1;
constexpr size_t viewer_mac_bytes = 20;

std::string viewer_mac(std::string_view secret, std::string_view claim) {
  return derive_secret(secret, "viewers " + std::string{claim}).substr(0, viewer_mac_bytes);
}

} // namespace

std::string sign_viewer_token(const token_keys& keys, const record::api_key& issuer,
                              const viewer_claim& claim) {
  std::string result{key{}.number(static_cast<uint64_t>(claim.expires)).bytes()};
  result += static_cast<char>(claim.rooms.size());
  for (auto room : claim.rooms)
    result += key{}.id(room).bytes();
  result += claim.tenant;
  return result + viewer_mac(keys.bind(issuer.token_hash), result);
}

std::optional<viewer_claim> read_viewer_token(const token_keys& keys, const record::api_key& issuer,
                                              std::string_view token, time_us now) {
  if (token.size() < viewer_head_bytes + sizeof(conversation_id) + viewer_mac_bytes)
    return std::nullopt;
  auto claim = token.substr(0, token.size() - viewer_mac_bytes);
  auto has_signed = [&](const std::string& secret) {
    return same_secret(token.substr(claim.size()), viewer_mac(secret, claim));
  };
  if (!keys.accepts(issuer.token_hash, now, has_signed))
    return std::nullopt;
  viewer_claim result{static_cast<time_us>(keys::seq_at_end(claim.substr(0, sizeof(time_us))))};
  auto rest = claim.substr(viewer_head_bytes);
  for (auto count = static_cast<uint8_t>(claim[sizeof(time_us)]); count != 0; --count) {
    result.rooms.push_back(keys::conversation_at_end(rest.substr(0, sizeof(conversation_id))));
    rest.remove_prefix(sizeof(conversation_id));
  }
  result.tenant = rest;
  return result;
}

} // namespace parley::core
