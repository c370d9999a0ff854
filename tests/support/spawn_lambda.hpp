#pragma once

#include <caf/actor_system.hpp>
#include <caf/unit.hpp>

#include <utility>

namespace parley::testing {

/// Spawns an actor from a lambda that takes only `self`, of the type `Self`. CAF 0.17.6
/// dereferences a null pointer if it has no further argument to pass.
template <class Self, class Lambda>
auto spawn_lambda(caf::actor_system& system, Lambda start) {
  return system.spawn([start = std::move(start)](Self self, caf::unit_t) { return start(self); },
                      caf::unit);
}

} // namespace parley::testing
