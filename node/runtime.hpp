#pragma once

#include "actors/threads/scheduler.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

namespace parley {

class multiplexer;

/// An actor system with Parley's messages and one loop over sockets. A node has one for its engine,
/// one for each I/O thread, and one for the other nodes.
///
/// Its end waits for no actor: what is acknowledged is on disk.
class runtime {
public:
  explicit runtime(size_t workers, scheduler::wakes when = scheduler::wakes::after_its_turn);

  caf::actor_system& system() noexcept {
    return system_;
  }

  scheduler& actors();
  multiplexer& loop();

private:
  caf::actor_system_config config_;
  caf::actor_system system_;
};

} // namespace parley
