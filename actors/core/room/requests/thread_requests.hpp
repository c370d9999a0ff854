#pragma once

#include "actors/core/room/timeline/push_notes.hpp"
#include "actors/core/room/timeline/threads.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// The threads that a user follows, and how far the user has read them.
class thread_requests {
public:
  thread_requests(room_state& room, room_log& log, lookups& reads, threads& all, push_notes& notes);

  bool ready(const waiting_request& x, const wire::change_thread& body);

  void decide(const waiting_request& x, const wire::change_thread& body);
  void decide(const waiting_request& x, const wire::list_threads& body);

private:
  void read_all(const waiting_request& x, seq_t upto);
  void change(const waiting_request& x, const wire::change_thread& body);

  /// Completes threads that have only their root and the user's part.
  void count(const waiting_request& x, std::vector<wire::thread> some,
             std::function<void(std::vector<wire::thread>)> then);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  threads& threads_;
  push_notes& notes_;
};

} // namespace parley::core
