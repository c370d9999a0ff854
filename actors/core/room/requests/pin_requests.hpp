#pragma once

#include "actors/core/room/timeline/subjects.hpp"

namespace parley::core {

/// Pins messages of a room. The conversation's row has their seqs, and history reads them.
class pin_requests {
public:
  pin_requests(room_state& room, room_log& log, subjects& known)
      : room_(room), log_(log), subjects_(known) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::pin_message& body);
  void decide(const waiting_request& x, const wire::pin_message& body);

private:
  void pin(const waiting_request& x, seq_t seq);

  room_state& room_;
  room_log& log_;
  subjects& subjects_;
};

} // namespace parley::core
