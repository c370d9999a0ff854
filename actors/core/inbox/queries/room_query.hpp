#pragma once

#include "actors/core/inbox/list/list_store.hpp"

namespace parley::core {

/// Answers a backend's query for rooms. With a member, this is the member's inbox, whose heads must
/// be known, and its list gives the order. Otherwise the entries of one label are merged from all
/// shards (core/timeline/room_order.hpp). The rows of the rooms decide about the other filters.
void query_rooms(inbox_state& state, inbox_io& io, list_store& store, const waiting_request& x);

} // namespace parley::core
