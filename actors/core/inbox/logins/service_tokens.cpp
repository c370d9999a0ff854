#include "actors/core/inbox/logins/service_tokens.hpp"

#include "schema/identity.hpp"
#include "schema/limits/secrets.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

bool is_renewed(const record::account& account, const record::device& x) {
  return !account.renewed_token.empty() && x.token_hash == hash_token(account.renewed_token);
}

/// A node that has grown into a cluster, or was restored as one, has made several devices, which
/// have no time of creation. The one that was used last goes on.
record::device* device_to_renew(record::account& account, uint64_t only) {
  record::device* result = nullptr;
  for (auto& x : account.devices) {
    if (is_renewed(account, x) || token_name(x.token_hash) == only)
      return &x;
    if (only == 0 && x.created == 0 && (result == nullptr || x.last_used >= result->last_used))
      result = &x;
  }
  return result;
}

} // namespace

std::vector<std::string> token_hashes_of(const record::account& account, const record::device& x) {
  auto result = is_renewed(account, x) ? account.earlier_tokens : std::vector<std::string>{};
  result.push_back(x.token_hash);
  return result;
}

std::string token_hash_named(const record::account& account, const record::device& x,
                             uint64_t name) {
  for (auto& hash : account.earlier_tokens)
    if (token_name(hash) == name)
      return hash;
  return x.token_hash;
}

std::vector<uint64_t> valid_token_names(const record::account& account) {
  std::vector<uint64_t> result;
  for (auto& x : account.devices)
    for (auto& hash : token_hashes_of(account, x))
      result.push_back(token_name(hash));
  return result;
}

bool has_token_ended(const record::account& account, uint64_t name) {
  return name != 0 && account.name == service_name
         && std::ranges::count(valid_token_names(account), name) == 0;
}

bool has_renewed_token(const record::account& account) {
  return std::ranges::any_of(account.devices,
                             [&account](auto& x) { return is_renewed(account, x); });
}

ec renew_service_token(record::account& account, uint64_t only, time_us now) {
  auto known = device_to_renew(account, only);
  if (only != 0 && (known == nullptr || has_renewed_token(account)))
    return ec::none;
  if (!has_renewed_token(account))
    account.earlier_tokens.clear();
  if (account.earlier_tokens.size() >= limits::earlier_service_tokens)
    return ec::too_many;
  auto next = known != nullptr ? *known : record::device{{random_number()}, {}, now};
  if (known != nullptr)
    account.earlier_tokens.push_back(next.token_hash);
  account.renewed_token = make_token();
  next.token_hash = hash_token(account.renewed_token);
  // A restore under the same cluster key has listed the device twice.
  std::erase_if(account.devices, [&next](auto& x) { return x.id == next.id; });
  account.devices.push_back(std::move(next));
  return ec::none;
}

std::vector<device_id> end_earlier_tokens(record::account& account, uint64_t only) {
  auto ends = [only](const std::string& hash) { return only == 0 || token_name(hash) == only; };
  std::erase_if(account.earlier_tokens, ends);
  std::vector<device_id> result;
  for (auto& x : account.devices)
    if (!is_renewed(account, x) && ends(x.token_hash))
      result.push_back(x.id);
  return result;
}

} // namespace parley::core
