#pragma once

#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"

namespace parley::core {

/// A live room stores no messages that it could recall, so it tells the screens to drop them.
class live_clearing {
public:
  live_clearing(room_state& room, room_log& log, const audience& online, moderation_log& trail)
      : room_(room), log_(log), online_(online), trail_(trail) {}

  void decide(const waiting_request& x, const wire::clear_live& body);

  /// Does nothing in other conversations.
  void follow(const record::wipe& x);

private:
  void clear(user_id author, time_us since, time_us until);

  room_state& room_;
  room_log& log_;
  const audience& online_;
  moderation_log& trail_;
};

} // namespace parley::core
