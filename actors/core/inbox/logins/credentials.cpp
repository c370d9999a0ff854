#include "actors/core/inbox/logins/credentials.hpp"

#include "actors/core/inbox/logins/service_tokens.hpp"
#include "schema/identity.hpp"

namespace parley::core {

namespace {

/// A login at a node of release 0.4.0 has no fingerprint.
bool was_presented(const credential& x, const origin& by) {
  return by.token == x.fingerprint || by.token == 0;
}

credential current_key(const inbox_state& state, const origin& who) {
  auto key = find_named(state.account->keys, who.key);
  if (key == nullptr)
    return {};
  auto now = who.kind == caller_kind::viewer ? viewer_credential(state.id, *key, who.viewed_rooms)
                                             : key_credential(state.id, *key);
  return was_presented(now, who) ? now : credential{};
}

credential current_token(inbox_state& state, const origin& who) {
  auto& account = *state.account;
  if (auto device = state.known_device(who.device))
    for (auto& hash : token_hashes_of(account, *device))
      if (auto now = device_credential(account, *device, hash); was_presented(now, who))
        return now;
  auto now = short_token_credential(account, who.device);
  return who.quiet && !account.token_key.empty() && was_presented(now, who) ? now : credential{};
}

} // namespace

credential device_credential(const record::account& account, const record::device& device,
                             std::string_view token_hash) {
  // A named device gets its id again after a revocation, but not its time of creation.
  auto fingerprint =
    account.name == service_name ? token_name(token_hash) : ~static_cast<uint64_t>(device.created);
  return {credential::type::token, device.id, fingerprint};
}

credential short_token_credential(const record::account& account, device_id device) {
  return {credential::type::token, device, token_name(hash_token(account.token_key))};
}

credential key_credential(user_id service, const record::api_key& key) {
  return {.what = credential::type::api_key,
          .device = device_of(service, key.name),
          .fingerprint = token_name(key.token_hash),
          .key = key.name,
          .scopes = key.scopes,
          .grant = {key.issuer}};
}

credential viewer_credential(user_id service, const record::api_key& issuer,
                             std::vector<conversation_id> rooms) {
  if ((issuer.scopes & scope::read) == 0)
    return {};
  auto result = key_credential(service, issuer);
  result.what = credential::type::viewer_token;
  result.scopes = scope::none;
  result.grant = {};
  result.viewed_rooms = std::move(rooms);
  return result;
}

credential current_credential(inbox_state& state, const origin& who) {
  if (!state.account)
    return {};
  if (who.kind == caller_kind::acting_backend && who.user == state.id)
    return delegation_of(who);
  auto result = who.key.empty() ? current_token(state, who) : current_key(state, who);
  if (who.kind == caller_kind::file_ticket && result.what == credential::type::token)
    result.what = credential::type::file_ticket;
  result.file = who.file;
  result.lasts = who.lasts;
  result.grant = who.grant;
  return result;
}

} // namespace parley::core
