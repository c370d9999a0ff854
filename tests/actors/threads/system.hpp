#pragma once

#include "actors/threads/scheduler.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

namespace parley::testing {

/// An actor system with Parley's scheduler.
struct scheduled_system {
  scheduled_system(size_t workers, size_t cores,
                   scheduler::wakes when = scheduler::wakes::after_its_turn)
      : system(configured(workers, cores, when)) {
    // nop
  }

  scheduler& actors() {
    return dynamic_cast<scheduler&>(system.scheduler());
  }

  caf::actor_system_config config;
  caf::actor_system system;

private:
  caf::actor_system_config& configured(size_t workers, size_t cores, scheduler::wakes when) {
    config.module_factories.emplace_back(
      [cores, when](caf::actor_system& of) { return new scheduler{of, cores, when}; });
    return config.set("scheduler.max-threads", workers);
  }
};

} // namespace parley::testing
