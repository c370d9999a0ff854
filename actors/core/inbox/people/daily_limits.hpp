#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence.hpp"

#include <functional>
#include <memory>

namespace parley::core {

/// What a user may do only so often in a day: reach new people, and report. A room asks before it
/// decides; what counts is durable before the room hears of it, so no crash allows one more. The
/// same person or report counts once, however often the room asks.
class daily_limits {
public:
  daily_limits(inbox_state& state, inbox_io& io, presence& people);

  /// Counts what a room asks for the user, and sends it `answer` with the result.
  void count(const check_user& x, user_checked answer);

  void decide(const waiting_request& x, const wire::list_reports& body);

private:
  bool is_new(user_id other);
  bool count_strangers(const std::vector<user_id>& reaches, effect& change);
  bool count_report(record::report_made x, effect& change);
  void with_reports(std::function<void()> then);
  void tell(const check_user& x, user_checked answer, bool allowed, effect change);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  std::unique_ptr<record::reports_made> reports_; ///< Once they are read.
};

} // namespace parley::core
