#pragma once

#include "tools/parleyctl/transfer/node_session.hpp"

#include <functional>
#include <string_view>
#include <vector>

namespace parley::ctl::transfer {

/// So many profiles always fit one answer, with their data.
inline constexpr size_t profiles_at_once = 20;

/// Whether an open account has this name.
bool has_account(node_session& node, std::string_view name);

/// Calls `found` with the index and the profile of each open account among `names`. The node leaves
/// out what it cannot read just now, so missing ones are asked for again if `matters` says so.
void look_up_profiles(node_session& node, const std::vector<std::string_view>& names,
                      const std::function<bool(size_t)>& matters,
                      const std::function<void(size_t, const wire::user_profile&)>& found);

} // namespace parley::ctl::transfer
