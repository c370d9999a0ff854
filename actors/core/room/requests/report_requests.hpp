#pragma once

#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/moderation/case_book.hpp"

#include <optional>

namespace parley::core {

/// Reports of messages, of the room, and, in the conversation that `reports_of` names, of a user.
/// The room copies the evidence itself, so a reporter cannot forge it. Sealed records open with the
/// secrets that reporters give: each is checked against its record, and kept with the case.
class report_requests {
public:
  report_requests(room_state& room, room_log& log, lookups& reads, inbox_checks& checks,
                  case_book& cases);

  bool ready(const waiting_request& x, const wire::report& body);
  void decide(const waiting_request& x, const wire::report& body);

private:
  complaint check(const waiting_request& x, const wire::report& body) const;
  bool know_kept_evidence(const wire::report& body);
  record::report_case new_case(const wire::report& body, const record::evidence& evidence) const;

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  inbox_checks& checks_;
  case_book& cases_;

  // Of the request at the front.
  std::optional<record::evidence> evidence_;
  std::optional<record::evidence> kept_; ///< The evidence of an earlier report; empty: none.
  std::optional<record::report_case> known_;
};

} // namespace parley::core
