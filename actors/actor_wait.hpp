#pragma once

#include "schema/ids.hpp"

#include <chrono>
#include <cstdint>

namespace parley {

/// The oldest commit, read or response that a room, an inbox or a session has not received yet.
struct actor_wait {
  std::chrono::microseconds since{}; ///< By the steady clock; 0: the actor waits for nothing.
  uint64_t shards = 0;               ///< A bit for each shard that it needs; 0: the actor's own.

  static constexpr uint64_t bit_of(group_id x) noexcept {
    return x == map_group ? 0 : uint64_t{1} << x.value;
  }
};

} // namespace parley
