#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <utility>

namespace parley::core {

/// Limits how often each user votes, annotates, signals and sets timers in one conversation.
class addition_rates {
public:
  addition_rates(room_state& room, room_log& log) : room_(room), log_(log) {
    // nop
  }

  /// Each counts the request, or refuses it with `too_fast` and returns false.
  bool admits(const waiting_request& x);
  bool admits_signal(const waiting_request& x);

private:
  using counted_as = std::pair<user_id, size_t>; ///< The user, and the kind of request.

  bool take(const waiting_request& x, user_id by, const rate& of);

  room_state& room_;
  room_log& log_;
  std::map<counted_as, rate_limit> used_;
  size_t sweep_at_ = 0;
};

} // namespace parley::core
