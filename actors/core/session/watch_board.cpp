#include "actors/core/session/watch_board.hpp"

#include "schema/limits/watchers.hpp"

#include <algorithm>

namespace parley::core {

void watch_board::set(conversation_id id, session_id session, watch_mode mode) {
  auto& x = rooms_[id];
  auto at = std::ranges::lower_bound(x.watchers, session, {}, &watcher::session);
  if (at == x.watchers.end() || at->session != session)
    at = x.watchers.insert(at, {session});
  auto is_counted = [](watch_mode y) { return y >= watch_mode::member ? 1U : 0U; };
  x.lease.thread = thread_address(session);
  x.lease.viewers = x.lease.viewers + is_counted(mode) - is_counted(at->mode);
  x.streams = x.streams + (mode == watch_mode::stream) - (at->mode == watch_mode::stream);
  x.has_changed = x.has_changed || is_counted(mode) + is_counted(at->mode) != 0;
  at->mode = mode;
  if (mode == watch_mode::none)
    x.watchers.erase(at);
}

std::span<const watch_board::watcher> watch_board::of(conversation_id id) const {
  auto at = rooms_.find(id);
  return at == rooms_.end() ? std::span<const watcher>{} : at->second.watchers;
}

/// The last lease of a room reports that its viewers have gone.
void watch_board::tick(time now, actions& out) {
  for (auto at = rooms_.begin(); at != rooms_.end();) {
    auto& [id, x] = *at;
    time every = x.has_changed ? limits::viewer_count_every : limits::watch_lease_every;
    if ((x.has_changed || x.lease.viewers != 0) && (!x.leased_at || now >= *x.leased_at + every)) {
      x.lease.streams = x.streams != 0;
      x.has_changed = false;
      x.leased_at = now;
      out.rooms.push_back({id, x.lease});
    }
    at = x.watchers.empty() && !x.has_changed ? rooms_.erase(at) : std::next(at);
  }
}

} // namespace parley::core
