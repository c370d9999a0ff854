#pragma once

#include "schema/identity.hpp"
#include "schema/ids.hpp"
#include "schema/limits/policy.hpp"
#include "schema/record.hpp"

#include <string>
#include <string_view>

// Each account, conversation and request belongs to one tenant, or to none: then the tenant's name
// is empty. A request finds nothing of another tenant (docs/decisions/0071-tenants.md).

namespace parley {

inline bool is_tenant_name(std::string_view x) noexcept {
  return !x.empty() && x.size() <= limits::tenant_bytes && is_utf8(x);
}

/// Returns the inbox that owns the rows of a tenant. No name of a user has a slash. DO NOT CHANGE.
inline user_id tenant_owner(std::string_view tenant) {
  return user_of("tenant/" + std::string{tenant});
}

/// Returns the tenant_tag() of the tenant with this tenant_owner(). DO NOT CHANGE.
inline uint64_t tenant_tag_of(user_id owner) noexcept {
  return owner.low | 1;
}

/// Returns the number that stands for a tenant in the rows of files, or 0 for none. DO NOT CHANGE.
inline uint64_t tenant_tag(std::string_view tenant) {
  return tenant.empty() ? 0 : tenant_tag_of(tenant_owner(tenant));
}

/// Returns the inbox that owns the word lists of a room type. DO NOT CHANGE.
inline user_id type_owner(std::string_view type) {
  return user_of("type/" + std::string{type});
}

/// Returns the keeper that owns the word lists of the whole app. DO NOT CHANGE.
inline user_id app_words_owner() noexcept {
  return nobody_in({0});
}

/// Returns the conversation that has a tenant's reports of a user, and nothing else.
inline conversation_id reports_of(user_id user, std::string_view tenant) {
  return tenant.empty() ? reports_of(user)
                        : room_conversation(user, {}, tenant_owner(tenant).low | 2);
}

/// Returns true if the account exists for requests of this tenant. Services of no tenant write to
/// the users of all.
inline bool is_seen_in(const record::account& x, std::string_view tenant) noexcept {
  return x.tenant == tenant || (x.tenant.empty() && x.role == record::role::service);
}

/// Returns the name under which a directory of a tenant is stored. It is no UTF-8, so no directory
/// of another tenant has it. DO NOT CHANGE.
inline std::string directory_in(std::string_view tenant, std::string_view directory) {
  return std::string{tenant}.append(tenant.empty() ? "" : "\xff").append(directory);
}

} // namespace parley
