#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/rights.hpp"

#include <algorithm>
#include <string>
#include <string_view>

namespace parley::core {

/// Returns why a member cannot get this role in a room of that type, which may be null.
inline complaint check_app_role(const room_type* type, std::string_view role) {
  if (std::ranges::count(role_names, role) != 0)
    return {ec::malformed, "'" + std::string{role} + "' is a built-in role: give it as 'role'"};
  if (role.empty() || (type != nullptr && find_named(type->roles, role) != nullptr))
    return ec::none;
  return {ec::malformed, "the room's type has no role '" + std::string{role} + "'"};
}

} // namespace parley::core
