#pragma once

#include "schema/identity.hpp"
#include "schema/record.hpp"

namespace parley::core {

/// What a deleted account is in the contacts of others. No later news replaces it.
inline record::contact farewell_of(user_id gone, time_us now) {
  return {gone, std::string{deleted_name}, UINT64_MAX, wire::contact_state::none, now};
}

inline bool is_farewell(const record::contact& x) noexcept {
  return x.version == UINT64_MAX;
}

} // namespace parley::core
