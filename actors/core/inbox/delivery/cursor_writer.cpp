#include "actors/core/inbox/delivery/cursor_writer.hpp"

#include "schema/limits/people.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

bool is_last_seen_stale(const inbox_state& state) {
  constexpr std::chrono::microseconds often = limits::last_seen_every;
  auto since = state.account ? state.now.trusted() - state.account->last_seen : 0;
  auto went_back = since < 0; // The clock.
  return went_back || since >= often.count();
}

} // namespace

cursor_writer::cursor_writer(inbox_state& state, inbox_io& io, online_sessions& sessions,
                             pushes& push)
    : state_(state), io_(io), sessions_(sessions), pushes_(push) {
  // nop
}

void cursor_writer::write_soon() {
  pace_.note_change(state_.id, state_.now.steady);
}

void cursor_writer::write() {
  pace_.note_written();
  effect change;
  for (auto& x : state_.devices)
    if (x.is_ready())
      put(change, x);
  for (auto& [id, known] : state_.list)
    if (std::exchange(known.box_dirty, false) && state_.is_open()) // Else it may be erased.
      state_.put_mailbox(change, id, false);
  if (!state_.devices.empty() && is_last_seen_stale(state_))
    sessions_.note(change);
  if (state_.devices.empty())
    io_.write_droppable(std::move(change));
  else
    io_.write_lazily(std::move(change));
}

void cursor_writer::put(effect& what, online_device& from) const {
  for (auto& [id, p] : from.conversations)
    put(what, from.id, id, p);
}

void cursor_writer::put(effect& what, device_id by, conversation_id id, device_progress& p) const {
  if (std::exchange(p.written, p.acked) != p.acked)
    what.put(
      keys::cursor(state_.id, by, id),
      record::encode(record::cursor{p.acked, p.acked - std::min(p.acked, p.heard), p.began}));
}

void cursor_writer::note_own(conversation_id id, list_entry& x, seq_t seq, ordinal_t ordinal) {
  x.wrote = x.wrote || seq != 0;
  auto settles = x.box.guest && seq >= x.box.joined;
  if (settles) {
    state_.places.discount(x.box);
    x.box.guest = false;
    state_.places.count(x.box);
  }
  if (seq > x.box.read_seq) {
    x.box.read_seq = seq;
    x.box.read_ordinal = ordinal;
    pushes_.before_change(id);
  } else if (!settles) {
    return;
  }
  x.box_dirty = true;
  if (settles || state_.devices.empty() || is_last_seen_stale(state_))
    write_soon();
}

void cursor_writer::tick() {
  if (state_.now.steady >= pace_.due())
    write();
}

} // namespace parley::core
