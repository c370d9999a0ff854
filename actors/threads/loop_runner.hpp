#pragma once

#include "actors/threads/scheduler.hpp"

#include <caf/io/network/event_handler.hpp>
#include <caf/scoped_execution_unit.hpp>

#include <chrono>
#include <optional>

namespace parley {

/// Lets a loop over sockets run the engine's actors between its rounds. Only for the loop's thread.
///
/// With cores to spare, the loop takes a turn when its sockets are quiet, and leaves the actors to
/// workers when they are busy.
///
/// Without, it runs them all, and finishes what it has read before it reads more. So a backlog
/// waits in the sockets, and each hop of a message finds that message in the cache. A backlog that
/// lasts is read sooner, so that admission control can refuse it.
class loop_runner final : public caf::io::network::event_handler {
public:
  /// The scheduler outlives it.
  loop_runner(caf::io::network::default_multiplexer& loop, scheduler& actors);
  ~loop_runner() override;

  /// False if the loop must not block in its next round.
  bool fall_asleep();

  /// Call it after each round, with the number of sockets that were read in it.
  void take_turn(size_t reads);

  /// Returns true if this thread has actors of the slow lane to run. Each of them may add to the
  /// output that waits in a connection.
  bool makes_slow_output() const;

  void handle_event(caf::io::network::operation) override;
  void removed_from_loop(caf::io::network::operation) override;
  void graceful_shutdown() override;

private:
  loop_runner(caf::io::network::default_multiplexer& loop, scheduler& actors,
              run_queue::runner& place);

  bool sockets_wait_too_long(size_t reads);

  run_queue& queue_;
  run_queue::runner& place_;
  caf::scoped_execution_unit unit_;
  std::optional<std::chrono::steady_clock::time_point> rang_at_; ///< Until the bell is heard.
};

} // namespace parley
