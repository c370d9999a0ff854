#pragma once

#include "schema/record.hpp"

#include <algorithm>

namespace parley::core {

/// Returns how far a member has read, also by writing. The member's list may not know that yet.
inline seq_t read_position(const record::member& x) {
  return std::max(x.truly.read, x.own ? x.own->seen : 0);
}

} // namespace parley::core
