#include "actors/threads/scheduler.hpp"

#include "actors/threads/held_wakeups.hpp"

#include <caf/detail/set_thread_name.hpp>
#include <caf/scoped_execution_unit.hpp>

#include <optional>

namespace parley {

scheduler::scheduler(caf::actor_system& system, size_t cores, wakes when)
    : abstract_coordinator(system), wakes_(when), queue_(cores) {
  // nop
}

void scheduler::start() {
  for (size_t i = 0; i < num_workers(); ++i)
    threads_.emplace_back([this, as = &queue_.join(run_queue::kind::worker)] { work(*as); });
  threads_.emplace_back([this] {
    caf::detail::set_thread_name("caf.clock");
    clock_.run();
  });
  abstract_coordinator::start();
}

void scheduler::work(run_queue::runner& as) {
  caf::detail::set_thread_name("caf.worker");
  caf::scoped_execution_unit unit{&system()};
  while (!queue_.closed()) {
    if (queue_.fall_asleep(as))
      as.wait();
    queue_.rise(as);
    std::optional<held_wakeups> held;
    if (wakes_ == wakes::after_its_turn)
      held.emplace();
    queue_.run_some(unit);
  }
}

void scheduler::stop() {
  stop_actors();
  queue_.close();
  clock_.stop();
  for (auto& x : threads_)
    x.join();
  clock_.cancel_all();
  while (auto actor = queue_.pop())
    cleanup_and_release(actor);
}

void scheduler::enqueue(caf::resumable* actor) {
  queue_.push(actor);
}

caf::actor_clock& scheduler::clock() noexcept {
  return clock_;
}

run_queue* queue_of(caf::actor_system& system) {
  auto ours = dynamic_cast<scheduler*>(&system.scheduler());
  return ours != nullptr ? &ours->queue() : nullptr;
}

} // namespace parley
