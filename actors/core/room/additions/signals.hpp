#pragma once

#include "actors/core/room/additions/addition_rates.hpp"
#include "actors/core/room/members/audience.hpp"

namespace parley::core {

/// Small events to the members who are online. Nothing of them is stored, and slow devices miss
/// them.
class signals {
public:
  signals(room_state& room, room_log& log, const audience& online, addition_rates& rates)
      : room_(room), log_(log), online_(online), rates_(rates) {
    // nop
  }

  void decide(const waiting_request& x, const wire::send_signal& body);

private:
  room_state& room_;
  room_log& log_;
  const audience& online_;
  addition_rates& rates_;
};

} // namespace parley::core
