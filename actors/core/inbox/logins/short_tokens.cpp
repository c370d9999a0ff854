#include "actors/core/inbox/logins/short_tokens.hpp"

#include "schema/identity.hpp"
#include "schema/keys.hpp"
#include "schema/limits/logins.hpp"

#include <algorithm>
#include <ranges>

namespace parley::core {

namespace {

constexpr time_us token_second = 1'000'000;
constexpr size_t device_bytes = 8;
constexpr size_t expiry_bytes = 4;

uint64_t big_endian(std::string_view bytes) {
  uint64_t result = 0;
  for (auto byte : bytes)
    result = result << 8 | static_cast<uint8_t>(byte);
  return result;
}

std::string token_signed_with(std::string_view secret, const short_token_claim& claim) {
  key numbers;
  numbers.number(claim.device.value)
    .number(static_cast<uint64_t>(claim.expires / token_second) << 32);
  std::string signed_part{numbers.bytes().substr(0, device_bytes + expiry_bytes)};
  return (signed_part + derive_secret(secret, signed_part)).substr(0, limits::token_bytes);
}

std::string key_of_issuer(std::string_view token_key, uint64_t issuer) {
  return issuer == 0 ? std::string{token_key}
                     : derive_secret(token_key, "issuer " + std::to_string(issuer));
}

/// Tries the newest grant first, and at last that of tokens without an issuer.
std::optional<grant> find_grant(const record::account& account, const auto& matches) {
  for (auto& x : account.short_token_grants | std::views::reverse)
    if (matches(x.issuer))
      return x;
  return matches(0) ? std::optional{grant{}} : std::nullopt;
}

device_id device_in(std::string_view token) {
  return {big_endian(token.substr(0, device_bytes))};
}

std::optional<short_token_claim> read_signed_with(const token_keys& keys,
                                                  const record::account& account,
                                                  std::string_view key, std::string_view token,
                                                  time_us now) {
  if (key.empty() || token.size() != limits::token_bytes)
    return std::nullopt;
  auto seconds = static_cast<time_us>(big_endian(token.substr(device_bytes, expiry_bytes)));
  short_token_claim claim{device_in(token), seconds * token_second};
  auto has_signed = [&](const std::string& secret) {
    return same_secret(token, token_signed_with(secret, claim));
  };
  auto found = find_grant(account, [&](uint64_t issuer) {
    return keys.accepts(key_of_issuer(key, issuer), now, has_signed);
  });
  if (!found)
    return std::nullopt;
  claim.issuer = found->issuer;
  return claim;
}

std::string ticket_key_under(std::string_view token_key, device_id device, uint64_t issuer) {
  if (token_key.empty())
    return {};
  return derive_secret(key_of_issuer(token_key, issuer),
                       "tickets of device " + std::to_string(device.value));
}

} // namespace

short_token_claim short_token_claim::of(device_id device, time_us expires,
                                        uint64_t issuer) noexcept {
  return {device, (expires + token_second - 1) / token_second * token_second, issuer};
}

/// A grant ends late enough that it needs at most one write a day.
bool prepare_short_token(record::account& account, const short_token_claim& claim) {
  auto needs_key = account.token_key.empty();
  if (needs_key)
    account.token_key = make_token();
  constexpr auto margin = std::chrono::microseconds{limits::tickets_outlast_token_for}.count();
  auto& all = account.short_token_grants;
  auto at = std::ranges::find(all, claim.issuer, &grant::issuer);
  if (claim.issuer == 0 || (at != all.end() && at->ends >= claim.expires + margin))
    return needs_key;
  if (at != all.end() || all.size() >= limits::issuers_per_user)
    all.erase(at != all.end() ? at : all.begin());
  all.push_back({claim.issuer, claim.expires + 2 * margin});
  return true;
}

std::string sign_short_token(const token_keys& keys, const record::account& account,
                             const short_token_claim& claim) {
  return token_signed_with(keys.bind(key_of_issuer(account.token_key, claim.issuer)), claim);
}

std::optional<short_token_claim> read_short_token(const token_keys& keys,
                                                  const record::account& account,
                                                  std::string_view token, time_us now) {
  return read_signed_with(keys, account, account.token_key, token, now);
}

bool was_ended_by_other_device(const token_keys& keys, const record::account& account,
                               std::string_view token, time_us now) {
  auto own = std::ranges::find(account.devices, device_in(token), &record::device::id);
  return own != account.devices.end()
         && read_signed_with(keys, account, own->ended_token_key, token, now);
}

std::string short_ticket_key(const record::account& account, device_id device, uint64_t issuer) {
  return ticket_key_under(account.token_key, device, issuer);
}

std::optional<grant> find_ticket_grant(const record::account& account, device_id device,
                                       const std::function<bool(const std::string&)>& has_made) {
  return find_grant(
    account, [&](uint64_t issuer) { return has_made(short_ticket_key(account, device, issuer)); });
}

std::string earlier_ticket_key(const record::device& x) {
  return ticket_key_under(x.ended_token_key, x.id, x.grant.issuer);
}

} // namespace parley::core
