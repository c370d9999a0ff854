#pragma once

#include "actors/core/room/members/profile_cache.hpp"

namespace parley::core {

/// Calls `then` with up to `most` members behind `after`, in the order of their ids, whose names
/// have words that begin with those of `prefix`. The room goes on while it reads their accounts.
void find_members(const room_state& room, profile_cache& profiles, std::string_view prefix,
                  user_id after, size_t most, std::function<void(std::vector<user_id>)> then);

} // namespace parley::core
