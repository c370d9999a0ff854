#pragma once

#include "actors/core/room/refusals.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/room/webhook_places.hpp"

namespace parley::core {

/// Lets the worker of a feed confirm a batch of this conversation, or keep it longer.
class lease_requests {
public:
  lease_requests(room_state& room, room_log& log, webhook_places& places)
      : room_(room), log_(log), places_(places) {
    // nop
  }

  void decide(const waiting_request& x, const wire::settle& body) {
    if (!room_.is_read_by(*x.from))
      log_.refuse(x, refusals::needs_read_scope());
    else if (places_.settle({body.feed}, *feed_cursor::from(body.cursor),
                            std::chrono::seconds{body.keep}, log_))
      log_.answer(x, wire::done{});
    else
      log_.answer(x, wire::make_error(ec::conflict, lease_is_over));
  }

private:
  room_state& room_;
  room_log& log_;
  webhook_places& places_;
};

} // namespace parley::core
