#pragma once

#include "schema/limits/push.hpp"
#include "schema/rights.hpp"

namespace parley::core {

/// Returns true if only mentions notify in a room of this size. `type` may be null.
inline bool pushes_only_mentions(size_t members, const room_type* type) noexcept {
  return members > limits::notified_members && (type == nullptr || !type->push_every_message);
}

} // namespace parley::core
