#pragma once

#include "schema/error.hpp"
#include "tools/swarm/scenario.hpp"

namespace parley::swarm {

/// Creates a room type with a role for watchers, and an open room of that type. Only a backend may
/// do that, so it uses the run's API key.
status make_watchable_room(world& where, cast members, conversation_id& made);

} // namespace parley::swarm
