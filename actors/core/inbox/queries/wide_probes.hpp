#pragma once

#include "actors/core/inbox/list/list_selection.hpp"
#include "actors/core/timeline/wide_cursor.hpp"

#include <algorithm>

namespace parley::core {

// The inbox's part of a request across conversations (core/session/wide_requests.hpp). All heads
// must be known, except in absent shards.

inline activity_place place_of(const list_row& x) {
  return {std::max<time_us>(x.entry.active(), 1), x.id};
}

/// Returns the query for the caller's conversations behind a place, the most recently active first.
list_query query_behind(const inbox_state& state, const origin& who, const activity_place& after);

/// Answers with a cursor that names the next conversations to ask. It reads one row of each
/// candidate, so that no room is woken which has nothing to give. Shards that were absent since
/// the request `began` are postponed. If the cursor cannot express that, the answer is `retry`.
void probe_conversations(inbox_state& state, inbox_io& io, list_store& store,
                         const waiting_request& x, std::string_view page,
                         absent_shards::mark began);

} // namespace parley::core
