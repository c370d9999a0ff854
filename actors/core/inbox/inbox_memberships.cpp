#include "actors/core/inbox/inbox.hpp"
#include "actors/core/inbox/list/list_layout.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>
#include <utility>

// Conversations enter and leave the list of an inbox, and rooms say how far they go.

namespace parley::core {

namespace {

/// Finds out whether new records have changed a row by more than adding to it.
class row_watch {
public:
  explicit row_watch(const list_entry& x)
      : read_(x.box.read_seq), had_unread_(x.behind() != 0), was_hidden_(x.hidden()) {
    // nop
  }

  bool needs_push(const list_entry& now) const noexcept {
    return (had_unread_ && now.box.read_seq != read_) || (was_hidden_ && !now.hidden());
  }

private:
  seq_t read_;
  bool had_unread_;
  bool was_hidden_;
};

} // namespace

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
    state_.places.discount(box);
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
  box.large = false; // The room may have shrunk.
  known.preview_upto = 0;
  known.held_by = {};
  if (moves) { // Worth showing.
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
    box.added_by_person = box.guest && state_.format >= record::format_with_list_index;
  } else if (goes_on) { // The ordinal of the end was made up; that of the cursor is true.
    known.head = box.read_seq;
    known.head_ordinal = box.read_ordinal;
    known.counted = {};
  } else if (box.left != 0 && box.kind != wire::conversation_kind::direct) {
    box.read_seq = std::max(box.read_seq, headstart.read);
  }
  state_.places.count(box);
  if (goes_on && !enters)
    pushes_.before_return(x.conversation);
  else if (moves)
    pushes_.before_change(x.conversation);
  effect change;
  state_.put_mailbox(change, x.conversation);
  if (x.what.title == deleted_name)
    state_.mark_for_purge(change);
  auto untold = renamed || (goes_on && !enters) || (fresh && box.imported != 0);
  io_.commit(std::move(change), [this, confirm, id = x.conversation, untold] {
    confirm();
    if (rare_)
      rare_->closing.go_on(id);
    with_oldest(list_places::guest_room, &inbox::leave_as_guest);
    with_oldest(list_places::past, &inbox::forget_past);
    if (state_.devices.empty())
      return;
    list_.push_soon(id);
    auto& changed = state_.list.at(id);
    heads_.subscribe(id, changed);
    if (changed.box.left != 0) {
      heads_.unsubscribe(id, changed);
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
  state_.put_mailbox(change, id);
  io_.commit(std::move(change), [this, id] {
    for (auto& to : state_.devices)
      delivery_.push_state(to, id, state_.list.at(id));
  });
}

/// Calls `use` with the oldest conversation of a kind, if there are too many of them.
void inbox::with_oldest(record::list_place among, void (inbox::*use)(conversation_id)) {
  auto use_active = [this, among, use] {
    std::optional<std::pair<time_us, conversation_id>> oldest;
    for (auto& [id, x] : state_.list)
      if (std::pair age{x.box.since, id}; place_of(x.box) == among && (!oldest || age < *oldest))
        oldest = age;
    if (oldest && state_.is_open() && state_.places.has_too_many(among))
      (this->*use)(oldest->second);
  };
  if (!state_.places.has_too_many(among))
    return;
  if (!state_.list.indexed)
    return use_active();
  query first{keys::list_view(state_.id, list_layout::by_age(among)), limits::active_conversations};
  store_.read({first}, [this, use_active](const rows& found) {
    auto ids = conversations_in(found.results[0]);
    std::erase_if(ids, [this](conversation_id id) { return state_.list.is_active(id); });
    ids.resize(std::min<size_t>(ids.size(), 1));
    store_.activate(std::move(ids), use_active);
  });
}

/// The room may refuse, so it no longer counts either way.
void inbox::leave_as_guest(conversation_id id) {
  auto& x = state_.list.at(id);
  state_.places.discount(x.box);
  x.box.guest = false;
  state_.places.count(x.box);
  auto who = std::make_shared<const origin>(on_behalf_of(state_.account->name, state_.tenant()));
  auto bytes = wire::encode(wire::client_frame{0, wire::leave{id}});
  state_.out->rooms.push_back({id, requests{who, {{0, wire::leave{id}, bytes}}}});
}

/// What lets a user in may come a second time, and late: so what was just left stays known.
void inbox::forget_past(conversation_id id) {
  auto is_old = [this](const list_entry& x) {
    constexpr std::chrono::microseconds a_while = limits::left_known_for;
    return x.box.left != 0 && x.box.since < state_.now.wall - a_while.count();
  };
  if (!is_old(state_.list.at(id)))
    return;
  auto check = [this, id, is_old](list_entry& x, effect& change) {
    auto is_due = is_old(x) && state_.places.has_too_many(list_places::past);
    if (is_due)
      note_unlisted(state_, id, change);
    return is_due;
  };
  index_.remove(id, check, [this, id] {
    list_.push_soon(id);
    with_oldest(list_places::past, &inbox::forget_past);
  });
}

/// A deleted direct chat keeps the names of its users, and may have gone on before a late order.
void inbox::drop_conversation(const tenant_news& x) {
  auto id = x.confirms.conversation;
  auto is_chat = x.what.what == record::tenant_order::verb::forget_chat;
  effect change;
  if (is_chat)
    note_unlisted(state_, id, change);
  else
    change.erase(keys::unlisted(state_.id, id));
  io_.commit(std::move(change), [] {});
  auto is_deleted = [this, is_chat, head = x.what.number](list_entry& entry, effect& rows) {
    state_.mark_for_purge(rows);
    return !is_chat || !has_stay(entry.box) || entry.box.joined <= head;
  };
  index_.remove(id, is_deleted, [this, id, done = x.confirms] {
    state_.out->tell_relay(shard_of(id), done);
    list_.push_soon(id);
  });
}

void inbox::on(const new_messages& x) {
  auto at = state_.list.find(x.what->conversation);
  if (at == state_.list.end())
    return activate_for_devices(x.what->conversation);
  auto& [id, known] = *at;
  row_watch before{known};
  delivery_.take(x, known);
  if (before.needs_push(known))
    list_.push_soon(id);
}

/// The head is asked for only when a request needs it, because a large room tells many inboxes.
void inbox::on(const row_changed& x) {
  if (auto at = state_.list.find(x.conversation); at != state_.list.end())
    at->second.outdated = true;
  else
    activate_for_devices(x.conversation);
  list_.push_soon(x.conversation);
}

/// Without a device, the room's note is enough.
void inbox::activate_for_devices(conversation_id id) {
  if (state_.list.indexed && !state_.devices.empty())
    store_.activate({id});
}

void inbox::on(const head& x) {
  auto at = state_.list.find(x.conversation);
  if (at == state_.list.end())
    return;
  auto had_head = at->second.head != 0;
  row_watch before{at->second};
  auto known = heads_.take(x);
  if (known == nullptr)
    return;
  auto has_changed = known->learn_changes(x.revisions, x.first); // Its news may have been lost.
  if (x.has_own) { // Also a second time: the first may have answered an earlier question.
    known->own_known = true;
    known->own_upto = std::max(known->own_upto, x.seq);
    cursors_.note_own(x.conversation, *known, x.own_seq, x.own_ordinal);
    receipts_.compare(x.conversation, *known, x.told);
  }
  if (had_head && (has_changed || before.needs_push(*known)))
    list_.push_soon(x.conversation);
  list_.expect_end_of_mute(*known);
  heads_.settle(x.conversation);
}

/// Devices get the messages and the rows that they have missed.
void inbox::shards_returned(shard_mask shards) {
  heads_.resume_shards(shards);
  if (state_.devices.empty())
    return;
  store_.read_notes(shards);
  store_.when_loaded([this, shards] {
    for (auto& [id, x] : state_.list)
      if (is_in(shards, id))
        list_.push_soon(id);
  });
}

/// What waited for the head goes on.
void inbox::head_known(conversation_id id) {
  tell_state(id);
  delivery_.go_on(id);
}

} // namespace parley::core
