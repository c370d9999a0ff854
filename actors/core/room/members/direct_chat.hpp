#pragma once

#include "actors/core/room/members/people.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

// A direct chat has one order of messages and two views. A view is open, or shut: then it is a stay
// that has ended (timeline/visibility.hpp), and the other side notices nothing.
//
//                  block                              settings keep a stranger out
//   open <---------------------> shut          waiting <-------------------------- first message
//     ^    unblock: from the next seq on          |
//     +-------------------------------------------+
//        accept, write back: from the first seq on

/// Which views of a new direct chat wait for a later message.
enum class waiting : uint8_t { none, addressee, both };

/// Makes the direct chat of two users, or of one with oneself. A service is no member of its chats.
void make_direct(room_state& room, room_log& log, const origin& from, const person& to,
                 waiting views = waiting::none);

/// Tells the lists of those whose views are open what the chat's row says now.
void relist_direct(room_state& room, room_log& log);

/// Shuts or opens the view of `user` as their block of `other` says. Does nothing if it is so.
void follow_block(room_state& room, room_log& log, user_id user, const person& other);

/// If the view of `user` waits: opens it, with all that has waited.
void let_through(room_state& room, room_log& log, user_id user, const person& other);

/// Who changed what is between two users.
struct contact_changer {
  const waiting_request& request;
  bool answered = false; ///< With a change, when the lists of both have it.
  bool young = false;    ///< Has an account that is some days old.
};

/// Writes the relation, and tells each of the two for whom it looks different than `before`.
void tell_contacts(room_state& room, room_log& log, const contact_changer& by, const person& other,
                   const contact_relation& before);

/// If the first message of `knocker` stands for a contact request, it does not any more.
void forget_knock(room_state& room, room_log& log, user_id knocker);

/// Withdraws the request of `from`, if it has a greeting and was made at `since` or later. The room
/// may know no names: the other one's list keeps the name that it has.
void forget_greeting(room_state& room, room_log& log, user_id from, time_us since);

} // namespace parley::core
