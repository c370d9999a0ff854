#pragma once

#include "actors/core/room/timeline/room_log.hpp"

#include <functional>
#include <set>

// A thread-only reply is not unread in the timeline, so its mentions cannot count by the read
// cursor. The row of the mentioned member lists them until the thread is read.

namespace parley::core {

std::set<user_id> users_mentioned_in(const wire::content& x);

/// A new or edited reply mentions the users `now`, and has mentioned the users `before`.
void move_thread_mentions(room_state& room, room_log& log, const record::thread_mention& reply,
                          const std::set<user_id>& before, const std::set<user_id>& now);

/// Returns true if the member had such mentions.
bool drop_thread_mentions(room_state& room, room_log& log, user_id user,
                          const std::function<bool(const record::thread_mention&)>& is_gone);

} // namespace parley::core
