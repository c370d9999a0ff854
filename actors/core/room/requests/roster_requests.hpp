#pragma once

#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/members/people.hpp"
#include "actors/core/room/requests/member_requests.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <memory>

namespace parley::core {

/// A backend sets the members of a managed room. All of it is checked before anything changes.
/// A large change takes several appends, so a crash may leave a part; a repeat does the rest.
class roster_requests {
public:
  roster_requests(room_state& room, room_log& log, inbox_checks& checks, member_requests& members)
      : room_(room), log_(log), checks_(checks), members_(members) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::set_roster& body);
  void decide(const waiting_request& x, const wire::set_roster& body);

private:
  complaint check(const origin& from, const wire::set_roster& body) const;
  std::vector<std::string_view> newcomers_in(const wire::set_roster& body) const;
  bool has_nothing_to_add(const wire::set_roster& body) const;
  people members_missing_in(const wire::set_roster& body) const;
  void change_settings(const origin& from, const wire::set_roster& body);
  void withdraw_invitations();
  void move(const origin& from, wire::event_kind kind, const people& who, bool hidden);
  void give_roles(const origin& from, const wire::set_roster& body);

  room_state& room_;
  room_log& log_;
  inbox_checks& checks_;
  member_requests& members_;
  std::unique_ptr<record::outbox> last_news_; ///< Of the request that is being decided.
};

} // namespace parley::core
