#pragma once

#include "schema/app_ids.hpp"
#include "schema/record.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

// Rows as answers and events show them. The results point into the rows.

inline std::vector<std::string_view> views_of(const std::vector<std::string>& xs) {
  return {xs.begin(), xs.end()};
}

/// Returns the app's id of an account, or an empty text.
inline std::string_view app_id_of(const record::account& x) {
  return is_derived_name(x.name) ? x.subject : std::string_view{};
}

/// Returns the profile without its data. Only services get the app's id.
inline wire::user_profile profile_of(user_id id, const record::account& x, bool for_service) {
  return {.user = id,
          .name = x.name,
          .shown = {x.profile.display_name, x.profile.avatar},
          .service = x.role == record::role::service,
          .id = for_service ? app_id_of(x) : std::string_view{},
          .avatar_trusted = x.profile.avatar_trusted};
}

inline wire::tenant shown_tenant(const record::tenant& x) {
  return {x.name,          x.created,   x.state, x.deleted_conversations,
          x.deleted_users, x.delete_at, x.quotas};
}

/// Returns the room without its data. Only services get the app's key.
inline wire::room room_of(conversation_id id, const record::conversation& x, bool for_service) {
  return {id,
          x.title,
          x.created,
          x.access,
          x.kind == wire::conversation_kind::live,
          x.dissolved,
          x.managed,
          x.history(),
          for_service ? x.key : std::string_view{},
          views_of(x.tags),
          x.directory,
          {},
          x.is_sealed(),
          x.sealable,
          for_service ? x.tenant : std::string_view{},
          x.type,
          {},
          {},
          x.picture};
}

inline wire::tally tally_of(const record::tally& x, std::vector<uint64_t> chosen) {
  return {x.counts, x.voters, x.ended, std::move(chosen), x.seq};
}

} // namespace parley::core
