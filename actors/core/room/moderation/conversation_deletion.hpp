#pragma once

#include "actors/core/room/timeline/room_log.hpp"

#include <vector>

// The steps in which a backend's deletion differs from that with a tenant (conversation_end.hpp).
// The conversation keeps its row, its cases, and one empty record that says how far its seqs went.
// A room stays dissolved and has no members. A direct chat keeps its two users, what is between
// them, and the results of their sends; both views wait for the next message.

namespace parley::core::conversation_deletion {

/// Takes all messages out of view, and puts the order that wakes the room until it is deleted. The
/// request is answered when that is confirmed. The open append must have no other record.
void begin(room_state& room, room_log& log, const waiting_request& x);

/// Ends memberships and invitations in the lists of users, and erases copies of the title.
void end_memberships(room_state& room, room_log& log);

/// Takes the conversation out of the lists of all who were ever in it.
void order_forgetting(room_state& room, room_log& log);

/// Returns the rows that go through erase(), besides messages.
std::vector<key_range> rows_of(const room_state& room);

/// Deletes a row. The result of a send in a direct chat only loses its digest.
void erase(const room_state& room, room_log& log, const row& x);

/// Writes what stays.
void finish(room_state& room, room_log& log);

} // namespace parley::core::conversation_deletion
