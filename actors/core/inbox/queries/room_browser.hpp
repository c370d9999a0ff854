#pragma once

#include "actors/core/inbox/inbox_io.hpp"

namespace parley::core {

/// Answers a wire::browse_rooms. It merges the entries of the directory from all shards, and lists
/// each open room at the first word of its title.
void browse_rooms(inbox_state& state, inbox_io& io, const waiting_request& x,
                  std::string directory);

} // namespace parley::core
