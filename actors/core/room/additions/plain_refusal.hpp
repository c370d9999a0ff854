#pragma once

#include "actors/core/base/complaint.hpp"

#include <string>

namespace parley::core {

/// Returns the refusal of something that a node could read, such as "votes", in a sealed
/// conversation.
inline complaint would_be_plain(const std::string& things) {
  return {ec::sealed_only, "a sealed conversation takes no " + things
                             + ", which would be plain; send a sealed message instead"};
}

} // namespace parley::core
