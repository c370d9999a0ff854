#pragma once

#include "actors/core/room/members/people.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <span>

namespace parley::core {

// Who belongs to a room changes in three places at once: its timeline, the members' rows, and,
// through the outbox, the conversation lists of those users.

/// Lets `who` in or out; answered when their lists have it. `pending`: others were invited.
void change_members(room_state& room, room_log& log, const waiting_request& x,
                    wire::event_kind kind, const people& who, bool pending = false);

/// The same for at least one user, without an answer. Returns the news for their lists.
record::outbox move_members(room_state& room, room_log& log, const origin& from,
                            wire::event_kind kind, const people& who, bool hidden = false);

/// Stores an event about members, and returns its seq. If it is `hidden`, or if the room's type
/// hides all, the timeline gets an event without names, and the room's log gets this one.
seq_t store_member_event(room_state& room, room_log& log, const origin& from, wire::event what,
                         bool hidden = false);

/// Who asks is a member, and leaves.
void let_go(room_state& room, room_log& log, const waiting_request& x);

/// The room has no owner any more: the backend that asks leaves if it is the owner, and any other
/// owner becomes an admin. Answers the request.
void make_managed(room_state& room, room_log& log, const waiting_request& x);

/// Invites `who` in the name of `from`. Their inboxes hear of it through the outbox.
void invite_people(room_state& room, room_log& log, const origin& from, const people& who);

/// The invitation of these users is over in their lists. `erases`: an operator waits for that.
void end_invitations(room_state& room, room_log& log, std::vector<user_id> users,
                     bool erases = false);

/// Erases the rows of those among `users` who ask, are invited or are banned. An invitation ends
/// with its row, also one that has run out: the guest's list has the name of the host.
void drop_outsiders(room_state& room, room_log& log, std::span<const user_id> users,
                    bool erases = false);

/// The conversation has the names or words of `who`, and is not in their lists. Their inboxes note
/// it, so that erasing finds it. No device is told.
void note_strangers(room_state& room, room_log& log, const people& who);

/// Before a watcher's first change: stores a member's row without a stay, which mutes, slow mode,
/// exports and erasures use.
void remember_watcher(room_state& room, room_log& log, const origin& who);

/// The title is that of `by` from now on.
void give_title(record::conversation& x, user_id by, time_us at);
void note_earlier_title(record::conversation& x, user_id by);

/// Whether an earlier title may be the user's. True for everybody if too many have given one.
bool may_have_titled(const record::conversation& x, user_id user);

/// The conversation itself changed: writes its row, tells of it in the timeline, and answers.
void change_conversation(room_state& room, room_log& log, const waiting_request& x,
                         wire::event what);

/// Whether the room can change what each member's list has a copy of. Before format 12 only a small
/// one can. Refuses the request if not; `change` names it.
bool can_tell_all_lists(const room_state& room, room_log& log, const waiting_request& x,
                        std::string_view change);

/// Refuses a request that would let in more than room_state::most_members().
void refuse_more_members(const room_state& room, room_log& log, const waiting_request& x);
void refuse_too_many_to_seal(const room_state& room, room_log& log, const waiting_request& x);

/// A member has written a sealed message, so the member's commits count against no limit any more.
void forget_commits(room_state& room, room_log& log, user_id writer);

/// Writes the conversation's row and the event. Returns the news for the lists of the members.
/// In a large room these are the first ones, and a task calls tell_further_lists().
outbox_added news_for_all_lists(room_state& room, room_log& log, const origin& from,
                                wire::event what);

void tell_further_lists(room_state& room, room_log& log);

/// Empty bytes remove the room's picture. The event of the change is to be stored next.
void set_picture(room_state& room, room_log& log, user_id by, std::string_view bytes);

/// Like change_conversation(), for such a change. Answers when the lists have it.
void change_in_all_lists(room_state& room, room_log& log, const waiting_request& x,
                         wire::event what);

/// Call before the event is stored. The last row of a conversation never leaves the disk, so it
/// must have no messages.
void mark_dissolved(room_state& room, room_log& log);

/// The name of the member who may claim the room; empty: nobody.
inline std::string_view offered_to(const record::conversation& x, time_us now) {
  return now < x.offered_until ? x.offered_to : std::string_view{};
}

/// What the list of a member is to say of the conversation.
record::membership listed_as(const room_state& room, user_id user, const std::string& title);

/// Returns true if the app role ranks below `member`. Like a mute, such a role outlasts a stay.
inline bool is_restricted_role(const room_state& room, std::string_view app_role) {
  return standing_of(wire::room_role::member, app_role, *room.conversation, room.type()).rank
         < role_ranks.front();
}

/// Returns true if the member was in the room before its owner left.
inline bool is_senior(const record::conversation& room, const record::member& x) {
  return room.orphaned == record::orphaned_before_import ? x.senior : x.joined < room.orphaned;
}

} // namespace parley::core
