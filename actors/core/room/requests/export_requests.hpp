#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

/// Shows a backend what an import needs besides the messages: the settings, and what each current
/// or past member sees. So a move shows nobody more than before.
class export_requests {
public:
  export_requests(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {
    // nop
  }

  void decide(const waiting_request& x, const wire::export_page& body);

private:
  void show(const waiting_request& x, const std::vector<user_id>& users, const rows& found);
  wire::conversation_head head() const;
  wire::member_state state_of(const record::member& x) const;

  room_state& room_;
  room_log& log_;
  lookups& reads_;
};

} // namespace parley::core
