#pragma once

#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/members/people.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// Who comes into a room and who goes.
class member_requests {
public:
  member_requests(room_state& room, room_log& log, inbox_checks& checks, moderation_log& trail);

  bool ready(const waiting_request& x, const wire::create_room& body);
  bool ready(const waiting_request& x, const wire::invite& body);
  bool ready(const waiting_request& x, const wire::add_outsiders& body);
  bool ready(const waiting_request& x, const wire::join& body);

  void decide(const waiting_request& x, const wire::create_room& body);
  void decide(const waiting_request& x, const wire::invite& body);
  void decide(const waiting_request& x, const wire::add_outsiders& body);
  void decide(const waiting_request& x, const wire::kick& body);
  void decide(const waiting_request& x, const wire::join& body);
  void decide(const waiting_request& x, const wire::leave& body);

  /// Returns in `out` those of the named users who are no members yet. A backend adds them, so
  /// their settings do not count. Refuses the request if one cannot be added.
  bool admit_all(const waiting_request& x, const std::vector<std::string_view>& names, people& out);

  /// Whether a user who is no member is kept out whatever the entrance says; refuses if so.
  bool keeps_out(const waiting_request& x);

  /// Returns true if the account of an inviter, which must be known, still lets this caller in by
  /// an invitation or a link. A confined user follows only those of the app.
  bool may_admit(user_id inviter, bool delegated, const origin& guest) const;

  /// Lets in who comes by themselves, unless a limit forbids it. Answers in either case.
  bool let_in(const waiting_request& x);

private:
  /// The people whom a request names, by what their settings allow.
  struct guests {
    people added;
    people invited;
    bool pending = false; ///< Somebody is invited, now or since earlier.
  };

  /// Refuses the request if a name is at fault.
  bool sort_guests(const waiting_request& x, const std::vector<std::string_view>& names,
                   guests& out);

  void invite(const origin& from, const people& who);
  const record::outsider* invitation_of(user_id user) const;
  bool has_inviter(const record::outsider& x) const;
  void ask_to_join(const waiting_request& x);

  room_state& room_;
  room_log& log_;
  inbox_checks& checks_;
  moderation_log& trail_;
};

} // namespace parley::core
