#pragma once

#include "actors/core/room/room_state.hpp"

// Decides whether a conversation exists for a caller. A room checks this before it reads anything
// for the request, so the time of a refusal reveals nothing. `room_state::allows` checks the
// permissions of a member afterwards.

namespace parley::core {

/// Returns the answer for a request from another tenant, or `none`.
ec why_foreign(const room_state& room, const waiting_request& x);

/// Returns true if the request must get the same answer as for an unused id. That holds for deleted
/// accounts, and for the non-members that `access/access_table.hpp` does not name.
bool is_hidden_from(const room_state& room, const waiting_request& x);

} // namespace parley::core
