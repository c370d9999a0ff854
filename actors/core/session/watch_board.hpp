#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/session/session_host.hpp"

#include <map>
#include <optional>
#include <span>
#include <vector>

namespace parley::core {

/// The sessions of one I/O thread that watch rooms, and the thread's leases of these rooms.
class watch_board {
public:
  using time = std::chrono::microseconds;

  struct watcher {
    session_id session;
    watch_mode mode = watch_mode::asking;
  };

  void set(conversation_id room, session_id session, watch_mode mode);

  /// It is valid until the next call of set().
  std::span<const watcher> of(conversation_id room) const;

  /// Adds the leases that are due.
  void tick(time now, actions& out);

  bool empty() const noexcept {
    return rooms_.empty();
  }

private:
  struct room {
    std::vector<watcher> watchers; ///< Sorted by session.
    watch_lease lease;
    size_t streams = 0;
    bool has_changed = false;
    std::optional<time> leased_at;
  };

  std::map<conversation_id, room> rooms_;
};

} // namespace parley::core
