#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <string>
#include <vector>

namespace parley::core {

/// Lists who has reacted to a message. Nobody learns of a reaction outside their view, not even by
/// where a page ends.
class reaction_requests {
public:
  reaction_requests(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {
    // nop
  }

  void decide(const waiting_request& x, const wire::list_reactions& body);

private:
  struct reactor {
    user_id user;
    record::reacted seen;
  };

  void read_after(const waiting_request& x, user_id after, std::vector<reactor> found);
  record::reacted seen_by(const origin& reader, seq_t message, const row& stored) const;
  void answer(const waiting_request& x, const std::vector<reactor>& found, bool more);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
};

} // namespace parley::core
