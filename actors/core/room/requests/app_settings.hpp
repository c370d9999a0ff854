#pragma once

#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

// Only backends write a room's data, its tags, its directory and the data of its memberships.
// So clients can trust these, and they need no moderation. The events have no contents.

/// Refuses a request whose data would have more than `most` bytes.
void refuse_data(const waiting_request& x, room_log& log, size_t most);

/// Changes the data, the tags, the directory or `sealable`, and answers.
void change_app_setting(room_state& room, room_log& log, const waiting_request& x,
                        const wire::change_room& body);

/// Changes the data of memberships, and answers.
void change_member_data(room_state& room, room_log& log, const waiting_request& x,
                        const wire::change_members& body);

} // namespace parley::core
