#pragma once

#include "actors/core/room/members/absentees.hpp"
#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/moderation/room_pace.hpp"
#include "actors/core/room/timeline/exactly_once.hpp"
#include "actors/core/room/timeline/late_writes.hpp"
#include "actors/core/room/timeline/live_flow.hpp"
#include "actors/core/room/timeline/push_notes.hpp"
#include "actors/core/room/timeline/threads.hpp"

#include <map>
#include <optional>
#include <string>

namespace parley::core {

/// New messages, and who is typing one.
///
/// Services write where they are not members: they do not read what would be told them, and would
/// have a list of everybody's chats. A broadcast is a message in a room of the service that nobody
/// is in; the outbox relay sends it on to each user's chat with the service, page by page:
///
///   broadcast --> message and outbox row --> relay --> dispatch to a chat --+
///                                              ^                            |
///                                              +-- stored, or refused ------+
///
/// In each chat it is a send of a device of its own, with the broadcast's place as the counter: so
/// it may be repeated.
class send_requests {
public:
  send_requests(room_state& room, room_log& log, inbox_checks& checks, exactly_once& results,
                absentees& away, push_notes& notes, const audience& online, room_pace& pace,
                threads& replies, late_writes& late);

  bool ready(const waiting_request& x, const wire::send& body);
  bool ready(const waiting_request& x, const wire::broadcast& body);

  /// `had_turn`: slow mode has counted the message when it began to grow.
  void decide(const waiting_request& x, const wire::send& body, bool had_turn = false);
  void decide(const waiting_request& x, const wire::broadcast& body);
  void decide(const waiting_request& x, const wire::typing& body);

  /// Tells the members of a live room how many messages were dropped, when it is time.
  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return flow_.deadline();
  }

  /// Makes the direct chat that its first message asks for, or refuses the message. If that is
  /// scheduled, the addressee gets the chat only with a message.
  bool create_direct(const waiting_request& x, const wire::send& body, bool is_scheduled = false);

  /// Returns true if all is known that admit_direct() needs, and asks for it if not.
  bool know_addressee(const origin& from, std::string_view name);

  /// Returns the other user if the request may begin a direct chat, and refuses it if not.
  std::optional<person> admit_direct(const waiting_request& x, std::string_view given);

private:
  /// The facts about a message besides the content that is stored.
  struct as_sent {
    uint64_t digest = 0; ///< Of the content that was sent, so that a repeat is known.
    bool had_turn = false;
    bool rewritten = false;
  };

  void store(const waiting_request& x, const wire::send& body, as_sent sent);
  complaint check_extra(const origin& from, const wire::content& x);
  void ask_for_preview(const wire::content& x);
  bool passes_hook(const waiting_request& x, const wire::send& body);
  bool has_shut_view() const noexcept;
  bool is_welcome(const origin& from, user_id to) const;
  void look_after_views(const waiting_request& x, const wire::content& what);
  void say_live(const waiting_request& x, const wire::send& body, as_sent sent);
  void put_mentions(const origin& from, const wire::content_extra& x);
  void tell_dropped();

  room_state& room_;
  room_log& log_;
  inbox_checks& checks_;
  exactly_once& results_;
  absentees& away_;
  push_notes& notes_;
  const audience& online_;
  room_pace& pace_;
  threads& threads_;
  late_writes& late_;
  live_flow flow_;
  std::map<user_id, std::chrono::microseconds> typing_; ///< When the others were told of them.
};

} // namespace parley::core
