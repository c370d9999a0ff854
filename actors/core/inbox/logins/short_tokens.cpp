#include "actors/core/inbox/logins/short_tokens.hpp"

#include "schema/identity.hpp"
#include "schema/keys.hpp"
#include "schema/limits/logins.hpp"

#include <algorithm>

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

std::optional<short_token_claim> read_signed_with(const token_keys& keys, std::string_view key,
                                                  std::string_view token, time_us now) {
  if (key.empty() || token.size() != limits::token_bytes)
    return std::nullopt;
  short_token_claim claim{{big_endian(token.substr(0, device_bytes))},
                          static_cast<time_us>(big_endian(token.substr(device_bytes, expiry_bytes)))
                            * token_second};
  auto has_signed = [&](const std::string& secret) {
    return same_secret(token, token_signed_with(secret, claim));
  };
  return keys.accepts(key, now, has_signed) ? std::optional{claim} : std::nullopt;
}

std::string ticket_key_under(std::string_view token_key, device_id device) {
  if (token_key.empty())
    return {};
  return derive_secret(token_key, "tickets of device " + std::to_string(device.value));
}

} // namespace

short_token_claim short_token_claim::of(device_id device, time_us expires) noexcept {
  return {device, (expires + token_second - 1) / token_second * token_second};
}

std::string sign_short_token(const token_keys& keys, const record::account& account,
                             const short_token_claim& claim) {
  return token_signed_with(keys.bind(account.token_key), claim);
}

std::optional<short_token_claim> read_short_token(const token_keys& keys,
                                                  const record::account& account,
                                                  std::string_view token, time_us now) {
  return read_signed_with(keys, account.token_key, token, now);
}

bool was_ended_by_other_device(const token_keys& keys, const record::account& account,
                               std::string_view token, time_us now) {
  return std::ranges::any_of(account.devices, [&](const record::device& x) {
    auto claim = read_signed_with(keys, x.ended_token_key, token, now);
    return claim && claim->device == x.id;
  });
}

std::string short_ticket_key(const record::account& account, device_id device) {
  return ticket_key_under(account.token_key, device);
}

std::string earlier_ticket_key(const record::device& x) {
  return ticket_key_under(x.ended_token_key, x.id);
}

} // namespace parley::core
