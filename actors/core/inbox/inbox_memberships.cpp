#include "actors/core/inbox/inbox.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>
#include <utility>

// Conversations enter and leave the list of an inbox, and rooms say how far they go.

namespace parley::core {

void inbox::on(const membership_change& x) {
  state_.use();
  auto confirm = [this, to = shard_of(x.conversation),
                  what = outbox_confirmed{x.conversation, x.version, state_.id}] {
    state_.out->tell_relay(to, what);
  };
  auto only_renames = x.what.title == deleted_name && !has_stay(x.what);
  if (only_renames && state_.list.find(x.conversation) == state_.list.end())
    return io_.commit({}, confirm); // Of somebody who wrote from behind a block: it is no news.
  auto [at, fresh] = state_.list.try_emplace(x.conversation);
  auto& known = at->second;
  auto& box = known.box;
  auto version = x.as_of != 0 ? x.as_of : x.version;
  if (version <= box.version) {
    if (x.version == box.joined && x.kind != wire::conversation_kind::direct)
      enters_late(x.conversation, known, x.what.ordinal);
    return io_.commit({}, confirm);
  }
  auto enters =
    x.what.left == 0 && (x.what.joined != box.joined || box.read_seq + 1 < x.what.joined);
  auto moves = enters || x.what.left != box.left;
  auto goes_on = box.left != 0 && x.what.left == 0; // As after a block in which nobody wrote.
  auto renamed = !fresh
                 && ((box.title != x.what.title && !box.title.empty()) || box.tags != x.tags
                     || box.sealed != x.sealed || box.picture != x.picture);
  auto& headstart = x.what.headstart;
  if (!fresh)
    state_.places.discount(x.conversation, box);
  box.kind = x.kind;
  box.title = x.what.title;
  box.version = version;
  box.joined = x.what.joined;
  box.left = x.what.left;
  box.earlier = x.what.earlier;
  box.tags = x.tags;
  box.sealed = x.sealed;
  box.picture = x.picture;
  box.imported = headstart.delivered;
  box.rest.state = record::rest_state::ended; // A room forgets the rest of a member who leaves.
  if (moves) {                                // Worth showing.
    box.since = state_.now.wall;
    box.settings.hidden_below = 0;
  }
  if (enters || goes_on)
    state_.list.set_head_known(known, false);
  if (goes_on)
    known.own_known = false;
  if (enters) {
    box.read_seq = std::max(box.joined - 1, headstart.read);
    box.read_ordinal = std::max(x.what.ordinal, headstart.read_ordinal);
    known.delivered = std::max(box.joined - 1, headstart.delivered);
    known.counted = {};
    box.guest = x.what.guest;
  } else if (goes_on) { // The ordinal of the end was made up; that of the cursor is true.
    known.head = box.read_seq;
    known.head_ordinal = box.read_ordinal;
  }
  state_.places.count(x.conversation, box);
  leave_one_of_too_many();
  if (goes_on && !enters)
    pushes_.before_return(x.conversation);
  else if (moves)
    pushes_.before_change(x.conversation);
  effect change;
  change.put(keys::mailbox(state_.id, x.conversation), record::encode(box));
  auto untold = renamed || (goes_on && !enters) || (fresh && box.imported != 0);
  io_.commit(std::move(change), [this, confirm, id = x.conversation, untold] {
    confirm();
    if (rare_)
      rare_->closing.go_on(id);
    forget_past();
    if (state_.devices.empty())
      return;
    auto& changed = state_.list.at(id);
    heads_.subscribe(id, changed);
    if (changed.box.left != 0) {
      state_.out->rooms.push_back({id, unsubscribe{state_.id, state_.epoch}});
      for (auto& to : state_.devices)
        delivery_.push_state(to, id, changed);
    }
    changed.untold |= untold;
    tell_state(id);
    for (auto& to : state_.devices)
      delivery_.go_on(to, id);
  });
}

/// Waits for the head, which the unread count needs, and then for answers that are being committed:
/// one with an older count must not come after this push.
void inbox::tell_state(conversation_id id) {
  auto& x = state_.list.at(id);
  if (!x.head_known || !std::exchange(x.untold, false) || x.box.left != 0)
    return;
  io_.commit({}, [this, id] {
    if (auto at = state_.list.find(id); at != state_.list.end())
      for (auto& to : state_.devices)
        delivery_.push_state(to, id, at->second);
  });
}

/// A later change came before the entry, and what was written in between counted as read. Only
/// of members from format 9: for others each change says where their stay began.
void inbox::enters_late(conversation_id id, list_entry& x, ordinal_t before) {
  if (x.box.read_seq >= x.box.joined || x.box.read_ordinal <= before)
    return;
  x.box.read_ordinal = before;
  effect change;
  change.put(keys::mailbox(state_.id, id), record::encode(x.box));
  io_.commit(std::move(change), [this, id] {
    for (auto& to : state_.devices)
      delivery_.push_state(to, id, state_.list.at(id));
  });
}

/// Users whom others put into rooms without end have a place all the same where they are wanted.
void inbox::leave_one_of_too_many() {
  auto id = state_.places.room_to_leave();
  if (!id || !state_.account)
    return;
  auto who = std::make_shared<const origin>(on_behalf_of(state_.account->name, state_.tenant()));
  auto bytes = wire::encode(wire::client_frame{0, wire::leave{*id}});
  state_.out->rooms.push_back({*id, requests{who, {{0, wire::leave{*id}, bytes}}}});
}

/// What lets a user in may come a second time, and late: so what was just left stays known.
void inbox::forget_past() {
  constexpr std::chrono::microseconds a_while = limits::left_known_for;
  auto id = state_.places.past_to_forget(state_.now.wall - a_while.count());
  if (!id || !state_.is_open()) // Deleting an account goes through the whole list.
    return;
  auto change = unlist(*id);
  note_unlisted(state_, *id, change);
  io_.write_droppable(std::move(change));
}

/// Takes a conversation that the user has left out of the list.
effect inbox::unlist(conversation_id id) {
  auto at = state_.list.find(id);
  effect change;
  if (at == state_.list.end() || !state_.account)
    return change;
  change.erase(keys::mailbox(state_.id, id));
  for (auto& x : state_.account->devices)
    change.erase(keys::cursor(state_.id, x.id, id));
  for (auto& x : state_.devices)
    x.conversations.erase(id);
  state_.places.discount(id, at->second.box);
  state_.list.erase(id);
  note_removal(state_, id, change);
  return change;
}

void inbox::on(const head& x) {
  auto known = heads_.take(x);
  if (known == nullptr)
    return;
  if (x.has_own) { // Also a second time: the first may have answered an earlier question.
    known->own_known = true;
    known->own_upto = std::max(known->own_upto, x.seq);
    known->learn_revisions(x.revisions);
    cursors_.note_own(x.conversation, *known, x.own_seq, x.own_ordinal);
    receipts_.compare(x.conversation, *known, x.told);
  }
  heads_.settle(x.conversation);
  heads_.go_on();
}

void inbox::on(const notes_found& x) {
  heads_.ask_changed(x);
  for (auto id : x.unchanged) {
    auto known = heads_.take_unchanged(id, x.ticket);
    if (known == nullptr)
      continue;
    auto& rest = known->box.rest;
    receipts_.compare(id, *known, {state_.id, rest.shown, rest.truly, rest.discreet});
    auto lacks_nothing = [&](const online_device& y) { return rests_for(y, id, *known); };
    if (known->untold || state_.list.heads_known()
        || !std::ranges::all_of(state_.devices, lacks_nothing))
      heads_.settle(id);
  }
  if (state_.devices.empty())
    conversations_.go_on();
  heads_.go_on();
}

/// What waited for the head goes on.
void inbox::head_known(conversation_id id) {
  tell_state(id);
  delivery_.go_on(id);
  if (state_.list.heads_known() || state_.devices.empty())
    conversations_.go_on();
}

} // namespace parley::core
