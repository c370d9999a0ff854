#pragma once

#include "actors/threads/run_queue.hpp"
#include "actors/threads/timer_clock.hpp"

#include <caf/scheduler/abstract_coordinator.hpp>

#include <thread>
#include <vector>

namespace parley {

/// CAF's scheduler over a run_queue: its workers, and the thread of its clock. Loops over sockets
/// join the queue by themselves (actors/threads/loop_runner.hpp).
///
/// Loaded by the composition root, which sets the number of workers as `scheduler.max-threads`.
class scheduler final : public caf::scheduler::abstract_coordinator {
public:
  /// When a worker wakes the threads that its actors send to. Actors that may block need `at_once`.
  enum class wakes { after_its_turn, at_once };

  scheduler(caf::actor_system& system, size_t cores, wakes when);

  run_queue& queue() noexcept {
    return queue_;
  }

  void start() override;
  void stop() override;
  void enqueue(caf::resumable* actor) override;
  caf::actor_clock& clock() noexcept override;

private:
  void work(run_queue::runner& as);

  wakes wakes_;
  run_queue queue_;
  timer_clock clock_;
  std::vector<std::thread> threads_;
};

} // namespace parley
