#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <functional>

namespace parley::core {

/// Files that messages name: whoever sees the message may read its file, or keep a copy.
class file_requests {
public:
  file_requests(room_state& room, room_log& log, lookups& reads);

  void decide(const waiting_request& x, const wire::get_file& body);
  void decide(const waiting_request& x, const wire::keep_file& body);

private:
  struct place {
    seq_t seq = 0;
    uint32_t index = 0;
    bool thumbnail = false;
  };

  void show_picture(const waiting_request& x, const wire::get_file& body);
  void find_file(const waiting_request& x, place at,
                 std::function<void(const wire::file&, shard_id)> then);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
};

} // namespace parley::core
