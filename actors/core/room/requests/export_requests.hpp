#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/room_log.hpp"

namespace parley::core {

/// Shows a backend what an import needs besides the messages: the settings, the timers, and what
/// each current or past member sees. So a move shows nobody more than before.
class export_requests {
public:
  export_requests(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {
    // nop
  }

  void decide(const waiting_request& x, const wire::export_page& body);

private:
  struct timers_page {
    std::vector<wire::reminder> reminders;
    std::string next; ///< The time and the number of the task at which the next page begins.
  };

  void show(const waiting_request& x, const std::vector<user_id>& users, const rows& found);
  void read_timers(const waiting_request& x, std::string_view from);
  void take_tasks(const waiting_request& x, const std::vector<row>& tasks);
  void show_timers(const waiting_request& x, const timers_page& timers, const rows& scheduled);
  wire::exported empty_page() const;
  wire::conversation_head head() const;
  wire::member_state state_of(const record::member& x) const;

  room_state& room_;
  room_log& log_;
  lookups& reads_;
};

} // namespace parley::core
