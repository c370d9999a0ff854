#pragma once

#include "actors/core/room/room_log.hpp"

#include <string>

namespace parley::core {

// Takes the name of a deleted account out of what a conversation keeps. `deleted_name` stands in
// its place. The user's id stays: it is the hash of the name. So do the texts of other people.

/// Whether the name is that of the sender, or stands among the members or mentions of the record.
bool names(const wire::message& record, const std::string& name);

/// Writes a row of messages or of the room's log again, if it has the name.
void put_without_name(room_log& log, const row& x, const std::string& name);

/// The user's rows as member and outsider, the conversation's row, and the title of a direct chat
/// in the other one's list.
void forget_member(room_state& room, room_log& log, const std::string& name);

/// What the users of a wipe wrote outside the timeline: a greeting, and the title of a room, which
/// becomes `deleted_name`.
void forget_words(room_state& room, room_log& log, const record::wipe& what);

} // namespace parley::core
