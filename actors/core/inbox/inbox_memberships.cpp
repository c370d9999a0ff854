#include "actors/core/inbox/inbox.hpp"
#include "actors/core/inbox/list/batched_read.hpp"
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

  void push_changes(conversation_id id, const list_entry& now, list_answers& to) const {
    if (was_hidden_ && !now.hidden())
      to.push_soon(id);
    else if (had_unread_ && now.box.read_seq != read_)
      to.push_counts_soon(id);
  }

private:
  seq_t read_;
  bool had_unread_;
  bool was_hidden_;
};

} // namespace

/// Returns false if a deleted direct chat may be returning, and its mute has to be read first.
/// Otherwise its first message could notify.
bool inbox::knows_kept_mute(const inbox_event& x) {
  auto change = std::get_if<membership_change>(&x);
  if (change == nullptr || change->kind != wire::conversation_kind::direct
      || change->what.joined <= 1 || state_.format < record::format_with_jobs)
    return true;
  auto id = change->conversation;
  if (state_.list.is_active(id) || (rare().kept_mute && rare().kept_mute->first == id))
    return true;
  auto take_row = [this, id](const rows& found) {
    auto until = only_row<record::counter>(found.results[0]).value_or(record::counter{});
    rare().kept_mute = {id, static_cast<time_us>(until.value)};
    take_early_events();
  };
  io_.commit({}, [this, id, take_row] { // The removal of the chat may be under way.
    io_.load_unconfirmed({query::of_row(keys::kept_mute(state_.id, id))}, take_row);
  });
  return false;
}

void inbox::restore_mute(conversation_id id, record::mailbox& box, effect& change) {
  if (!rare_ || !rare_->kept_mute || rare_->kept_mute->first != id)
    return;
  if (auto until = rare_->kept_mute->second; until != 0) {
    box.settings.muted_until = until;
    change.erase(keys::kept_mute(state_.id, id));
  }
  rare_->kept_mute.reset();
}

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
    box.sort_time = x.what.sort_time;
    known.thread_mentions = 0;
    known.any_thread_mention = false;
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
  effect change;
  restore_mute(x.conversation, box, change);
  state_.places.count(box);
  if (goes_on && !enters)
    pushes_.before_return(x.conversation);
  else if (moves)
    pushes_.before_change(x.conversation);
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
void inbox::drop_conversation(const job_news& x) {
  auto id = x.confirms.conversation;
  auto is_chat = x.what.what == record::job_order::verb::forget_chat;
  effect change;
  if (is_chat)
    note_unlisted(state_, id, change);
  else
    change.erase(keys::unlisted(state_.id, id));
  io_.commit(std::move(change), [] {});
  auto is_deleted = [this, id, is_chat, head = x.what.number](list_entry& entry, effect& rows) {
    state_.mark_for_purge(rows);
    rows.frees = true; // The index is written outside of this event.
    if (is_chat && has_stay(entry.box) && entry.box.joined > head)
      return false;
    if (is_chat && entry.box.is_muted(state_.now.trusted()) && state_.is_open()
        && state_.format >= record::format_with_jobs)
      rows.put(
        keys::kept_mute(state_.id, id),
        record::encode(record::counter{static_cast<uint64_t>(entry.box.settings.muted_until)}));
    return true;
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
  before.push_changes(id, known, list_);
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
    auto mentions =
      static_cast<uint8_t>(std::ranges::count_if(x.thread_mentions, [this](user_id by) {
        return presence_.is_among(by, state_.privacy().mention);
      }));
    has_changed |= std::exchange(known->thread_mentions, mentions) != mentions;
    known->any_thread_mention = !x.thread_mentions.empty();
    cursors_.note_own(x.conversation, *known, x.own_seq, x.own_ordinal);
    receipts_.compare(x.conversation, *known, x.told);
  }
  if (had_head && has_changed)
    list_.push_soon(x.conversation);
  else if (had_head)
    before.push_changes(x.conversation, *known, list_);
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
