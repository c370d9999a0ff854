#pragma once

#include "actors/admin_endpoint.hpp"
#include "persistence/store.hpp"

#include <chrono>
#include <mutex>
#include <set>
#include <stop_token>

namespace parley {

/// Moves the wall clock of a node for development (docs/decisions/0082-a-node-for-development.md).
/// It stops at each timer on the way, so that what one timer begins has its own right time.
///
///   +--> tick all shards --> wait until nothing is due --> skip to the next timer --+
///   +-------------------------------------------------------------------------------+
class movable_clock {
public:
  /// `disk` must outlive it. `stopping` ends a move.
  movable_clock(admin_endpoint_ptr endpoint, const store& disk, std::stop_token stopping)
      : endpoint_(std::move(endpoint)), disk_(disk), stopping_(std::move(stopping)) {
    // nop
  }

  /// Blocks until all that became due has fired. Any thread may call it.
  status advance(std::chrono::microseconds by);

private:
  void tick_all(time_us skipped) const;
  status settle(time_us& next);
  status find_next(time_us now, time_us& out);
  void drop_finished_rooms();
  bool has_waiting_events() const;

  admin_endpoint_ptr endpoint_;
  const store& disk_;
  std::stop_token stopping_;
  std::mutex moving_;
  std::set<conversation_id> due_rooms_; ///< They may still be doing what their timers began.
};

} // namespace parley
