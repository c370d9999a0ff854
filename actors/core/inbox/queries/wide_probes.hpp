#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/timeline/wide_cursor.hpp"

#include <vector>

namespace parley::core {

// The inbox's part of a request across conversations (core/session/wide_requests.hpp). All heads
// must be known.

/// Returns the conversations of the list behind a place, the most recently active first.
std::vector<activity_place> places_behind(const conversation_list& all,
                                          const activity_place& after);

/// Answers with a cursor that names the next conversations to ask. It reads one row of each
/// candidate, so that no room is woken which has nothing to give.
void probe_conversations(inbox_state& state, inbox_io& io, const waiting_request& x,
                         std::string_view page);

} // namespace parley::core
