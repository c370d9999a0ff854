#pragma once

#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/room/timeline/retention_line.hpp"

#include <string_view>

namespace parley::core {

/// What changes in a room besides its members: title, announcement, access, owner. Each change is
/// an event in the timeline, in the append of the rows that it changes.
class settings_requests {
public:
  settings_requests(room_state& room, room_log& log, retention_line& kept, moderation_log& trail);

  void decide(const waiting_request& x, const wire::change_room& body);

private:
  void rename(const waiting_request& x, std::string_view title);
  void share(const waiting_request& x, wire::history_access how);
  void manage(const waiting_request& x);
  void offer(const waiting_request& x, std::string_view to);
  void claim(const waiting_request& x);
  bool inherits(const record::member& who) const;

  room_state& room_;
  room_log& log_;
  retention_line& kept_;
  moderation_log& trail_;
};

} // namespace parley::core
