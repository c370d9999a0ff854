#pragma once

#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

// Takes the name of a deleted account out of what a conversation keeps. `deleted_name` stands in
// its place. The user's id stays: it is the hash of the name. So do the texts of other people.

/// Whether the name is that of the sender, or stands among the members or mentions of the record.
bool names(const wire::message& record, user_id user);

/// Replaces the user's name in a record. Returns false if it has none.
bool take_name_out(frame& record, user_id user);

/// Writes a row of messages again, if it has the name.
void put_without_name(room_log& log, const row& x, user_id user);

/// Writes an entry of the room's log again, without the words and the name that a wipe erases.
void forget_in_log(room_state& room, room_log& log, const record::wipe& what, const row& x);

/// The user's rows as member and outsider, the conversation's row, and the other one's rows of a
/// direct chat. From then on the user writes nothing here: see room_access.hpp.
void forget_member(room_state& room, room_log& log, user_id user);

/// Takes the name of `user` out of the contacts of whom they asked, even if the request has ended.
/// It serves two users who have no chat.
void forget_asker(room_state& room, room_log& log, user_id user);

/// What the users of a wipe wrote outside the timeline: a greeting, the reasons for bans, and a
/// room's picture and title, which becomes `deleted_name`.
void forget_words(room_state& room, room_log& log, const record::wipe& what);

// Orders for the shards that may have notices and events of the conversation
// (core/keeper/shard/held_copies.hpp).
void forget_name_in_notices(room_state& room, room_log& log, const record::wipe& what);
void forget_room_in_notices(room_state& room, room_log& log);

} // namespace parley::core
