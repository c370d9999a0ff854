#pragma once

#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/limits/connections.hpp"

#include <memory>
#include <vector>

// What passes between a room and the nodes on which connections watch it
// (docs/decisions/0122-watchers.md).

namespace parley {

/// Stands for the I/O thread of a session. It is the id of no session.
constexpr session_id thread_address(session_id x) noexcept {
  return make_session(node_of(x), x.value % limits::io_threads);
}

/// An I/O thread has connections that watch the room. It repeats this while it has.
struct watch_lease {
  session_id thread;
  uint32_t viewers = 0;
  bool streams = false; ///< Non-members are among them.
};

/// A room sends this once to each node, which hands it to all sessions that watch the room.
struct watch_news {
  conversation_id conversation{};

  /// Changes with the room's rules, and with each life of the room. A watch that was accepted under
  /// another version must be checked again.
  uint64_t version = 0;

  seq_t after = 0;        ///< The `upto` of the previous news. A session that lacks it has a gap.
  seq_t upto = 0;         ///< The last of the records, or `after`.
  seq_t first_edited = 0; ///< The oldest message that one of the records edits; 0: none.

  // Each of these may be empty.
  frame records{}; ///< A wire::watched, for non-members.
  frame members{}; ///< A wire::member_changes, for users with the permission `see_members`.
  frame viewers{}; ///< A wire::viewers.
  frame people{};  ///< A wire::profiles with senders who have changed, for non-members.

  std::vector<user_id> recheck{}; ///< The watches of these users must be checked again. Sorted.
};

using watch_news_ptr = std::shared_ptr<const watch_news>;

} // namespace parley
