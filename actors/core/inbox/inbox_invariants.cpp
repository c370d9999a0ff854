// What is true of an inbox between two steps. Only tests check it.

#include "actors/core/inbox/inbox.hpp"
#include "schema/assertion.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

void check_device(const online_device& x, const conversation_list& list) {
  PARLEY_ASSERT(x.window.size() <= limits::device_window);
  PARLEY_ASSERT(x.window.size() <= 1 || x.window.bytes() <= limits::device_window_bytes);
  PARLEY_ASSERT(x.window.empty() == (x.window.bytes() == 0));
  PARLEY_ASSERT(x.window.empty() || x.resend_at != never); // A lost push is sent again.
  std::set<conversation_id> behind{x.behind.begin(), x.behind.end()};
  for (auto& [id, progress] : x.conversations) {
    PARLEY_ASSERT(progress.acked <= progress.sent);
    PARLEY_ASSERT(!progress.queued || behind.contains(id));
  }
  auto can_catch_up = x.is_ready() && !x.reading && x.window.empty() && list.heads_known();
  PARLEY_ASSERT(behind.empty() || !can_catch_up); // Nothing else would start the next read.
}

} // namespace

void inbox::check_invariants() const {
  if (failed()) {
    PARLEY_ASSERT(state_.devices.empty() && early_.empty());
    return;
  }
  io_.check_invariants();
  PARLEY_ASSERT(early_.size() <= limits::backlog);
  PARLEY_ASSERT(early_.empty() || !loaded_ || holds_events_);
  auto is_head_known = [](const auto& x) { return x.second.head_known; };
  PARLEY_ASSERT(
    std::cmp_equal(std::ranges::count_if(state_.list, is_head_known), state_.list.known_heads()));
  for (auto& [id, entry] : state_.list)
    PARLEY_ASSERT(!entry.head_known || entry.box.left != 0 || entry.head_ordinal <= entry.head);
  std::set<session_id> sessions;
  std::set<device_id> devices;
  for (auto& x : state_.devices) {
    PARLEY_ASSERT(state_.account && x.who->user == state_.id);
    sessions.insert(x.who->session);
    devices.insert(x.id);
    check_device(x, state_.list);
  }
  PARLEY_ASSERT(sessions.size() == state_.devices.size() && devices.size() == sessions.size());
}

} // namespace parley::core
