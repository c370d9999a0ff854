#pragma once

#include "actors/outgoing_queue.hpp"
#include "actors/threads/scheduler.hpp"

#include <caf/io/network/event_handler.hpp>
#include <caf/scoped_execution_unit.hpp>

#include <chrono>
#include <vector>

namespace parley {

/// Lets a loop over sockets run the engine's actors between its rounds. Only for the loop's thread.
///
/// With cores to spare, the loop takes a turn when its sockets are quiet, and leaves the actors to
/// workers when they are busy.
///
/// Without, it runs them all, and gathers their output: while more input is known to wait, the
/// brokers that they send to do not run. Then a connection gets more with each send(2), which is
/// the largest cost of a delivery. Output waits no longer than writing it will take. Output for a
/// crowd gathers in the connections instead (actors/io/multiplexer.hpp).
class loop_runner final : public caf::io::network::event_handler {
public:
  /// The scheduler and the queue outlive it.
  loop_runner(caf::io::network::default_multiplexer& loop, scheduler& actors,
              const outgoing_queue& output);
  ~loop_runner() override;

  /// False if the loop must not block in its next round.
  bool fall_asleep();

  /// Call it after each round, with the number of sockets that were read in it.
  void take_turn(size_t reads, std::chrono::steady_clock::time_point now);

  /// Returns true if this thread has actors of the slow lane to run. Each of them may add to the
  /// output that a connection has for a crowd.
  bool makes_crowd_output() const;

  /// True if it takes over a broker that is ready, to give it back to the loop later.
  bool gathers(caf::resumable* broker);

  void handle_event(caf::io::network::operation) override;
  void removed_from_loop(caf::io::network::operation) override;
  void graceful_shutdown() override;

private:
  loop_runner(caf::io::network::default_multiplexer& loop, scheduler& actors,
              const outgoing_queue& output, run_queue::runner& place);

  bool output_may_wait(std::chrono::steady_clock::time_point now) const;
  void release_gathered();

  run_queue& queue_;
  run_queue::runner& place_;
  const outgoing_queue& output_;
  caf::scoped_execution_unit unit_;
  bool gathering_ = false;
  std::vector<caf::resumable*> gathered_;
  std::chrono::steady_clock::time_point gathered_since_{};
};

} // namespace parley
