#include "actors/core/inbox/delivery/delivery.hpp"

#include "actors/core/inbox/people/profile_pushes.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/assertion.hpp"
#include "schema/backoff.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/overload.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// Whether nothing is skipped behind `seq`, as nearly always. Then no stay has to be looked up.
bool goes_straight_on(const list_entry& x, const device_progress& p, seq_t seq) {
  return x.box.left == 0 && seq >= x.box.joined && seq >= x.first && seq >= p.skip_to;
}

/// Only the room's row has the shared history, so such an edit is delivered from disk with that
/// row.
bool has_edit_outside_stays(const list_entry& x, const burst& news) {
  if (x.box.joined <= 1 || news.messages.empty())
    return false;
  auto before = x.head + 1 == news.messages.front().seq ? x.head_ordinal : UINT64_MAX;
  return std::ranges::any_of(news.messages, [&](const stored_message& y) {
    auto is_new_message = std::exchange(before, y.ordinal) < y.ordinal;
    return !is_new_message && edits_unseen(y.bytes, history_view::of_member(x.box, 0), x.first);
  });
}

} // namespace

delivery::delivery(inbox_state& state, inbox_io& io, presence& people, conversation_heads& heads,
                   cursor_writer& cursors, receipt_queue& receipts)
    : state_(state), io_(io), people_(people), heads_(heads), cursors_(cursors),
      receipts_(receipts) {
  // nop
}

void delivery::begin(online_device& x) {
  if (!x.seeded && state_.list.present_heads_known())
    seed(x);
  if (state_.list.known_heads() == 0)
    return;
  for (auto& [id, known] : state_.list)
    if (known.head_known) {
      note_held(x, id, known);
      fall_behind(x, id);
    }
  catch_up(x);
}

void delivery::seed_new_devices() {
  for (auto& to : state_.devices)
    if (to.cursors_loaded && !to.seeded && state_.list.present_heads_known())
      seed(to);
}

void delivery::go_on(conversation_id id) {
  seed_new_devices();
  for (auto& to : state_.devices) {
    note_held(to, id, state_.list.at(id));
    go_on(to, id);
  }
}

void delivery::go_on(online_device& to, conversation_id id) {
  fall_behind(to, id);
  catch_up(to);
}

void delivery::push_state(online_device& to, conversation_id id, const list_entry& x) {
  if (to.cursors_loaded)
    state_.out->answer(to.who->session, 0, wire::encode_answer(0, describe_to(to, id, x)));
}

// -- pushing --------------------------------------------------------------------------------

void delivery::take(const new_messages& x, list_entry& known) {
  if (known.box.left != 0)
    return;
  auto id = x.what->conversation;
  auto needs_room_row = has_edit_outside_stays(known, *x.what);
  for (auto& message : x.what->messages) {
    auto is_own = message.sender == state_.id && message.counter != 0;
    if (is_own && message.marks_read) // Also if the head was asked for meanwhile.
      cursors_.note_own(id, known, message.seq, message.ordinal);
    else if (is_own) // Only the room has the position up to which a late write has read.
      known.outdated = true;
    known.own_upto += message.seq == known.own_upto + 1;
    if (message.seq <= known.head)
      continue;
    if (message.ordinal != known.head_ordinal || state_.format < record::format_with_channels)
      known.head_sort_time = message.time;
    known.head = message.seq;
    known.head_ordinal = message.ordinal;
    known.head_time = message.time;
    known.head_doubted = false;
  }
  if (!known.head_known)
    return;
  state_.out->time(stage::push, x.what->durable_at, state_.now.steady);
  for (auto& to : state_.devices) {
    if (!to.is_ready())
      continue;
    auto& p = progress_of(to, id, known);
    if (!needs_room_row)
      for (auto& message : x.what->messages)
        offer(to, id, known, p, message, x.what->messages.size());
    introduce_senders(to);
    fall_behind(to, id, known, p);
    catch_up(to);
  }
}

void delivery::offer(online_device& to, conversation_id id, const list_entry& x, device_progress& p,
                     const stored_message& message, size_t in_a_row) {
  auto is_next =
    goes_straight_on(x, p, p.sent) ? message.seq == p.sent + 1 : message.seq == next_of(x, p);
  if (!is_next || message.seq > x.visible_head())
    return;
  if (message.device == to.id && message.counter != 0) {
    // The answer to the send was its delivery.
    if (p.sent + 1 < message.seq)
      announce(to, id, x, p, p.acked);
    if (p.acked == p.sent) {
      p.acked = message.seq;
      if (p.acked - p.written >= limits::cursor_write_every) // A lost one repeats no push.
        cursors_.write_soon();
    }
    p.sent = message.seq;
    return;
  }
  auto bytes = message.bytes.size_bytes();
  if (!to.window.has_space(bytes))
    return;
  if (to.window.empty() && to.tries == 0)
    to.resend_at = state_.now.steady + limits::resend_after;
  announce(to, id, x, p, p.placed ? p.heard : 0);
  state_.out->count(counted::pushed);
  if (state_.out->traces())
    state_.out->tracer->note(
      {state_.now.wall, id, message.seq, passed::pushed, state_.account->name, to.id});
  to.window.push(id, message.seq, bytes, state_.now.steady);
  p.sent = message.seq;
  p.pushed = std::max(p.pushed, p.sent);
  auto& frames = state_.out->parcel_for(to.who->session).frames;
  frames.reserve(in_a_row);
  frames.push_back({0, message.bytes});
  if (to.who->profiles && message.sender && message.sender != state_.id
      && to.profiles.add(message.sender))
    new_senders_.push_back(message.sender);
}

void delivery::introduce_senders(const online_device& to) {
  if (!new_senders_.empty())
    push_profiles(state_, io_, to.who, std::exchange(new_senders_, {}));
}

void delivery::fall_behind(online_device& to, conversation_id id) {
  if (auto at = state_.list.find(id); at != state_.list.end() && to.is_ready())
    fall_behind(to, id, at->second, progress_of(to, id, at->second));
}

void delivery::fall_behind(online_device& to, conversation_id id, const list_entry& x,
                           device_progress& p) {
  if (!x.head_known)
    return;
  announce(to, id, x, p, p.acked);
  if (p.queued || next_of(x, p).value_or(UINT64_MAX) > x.visible_head())
    return;
  p.queued = true;
  to.behind.push_back(id);
}

/// `known`: how far the device surely is. What it wrote itself counts as long as
/// nothing is pushed; then it does not, for the answer may be lost, too.
void delivery::announce(online_device& to, conversation_id id, const list_entry& x,
                        device_progress& p, seq_t known) {
  // Before anything of a stay is pushed, or to somebody who has come back and may remember
  // nothing, the device is told where it goes on; again and again until it acknowledged
  // something, for it begins with whatever comes first, and if a link between nodes broke,
  // that may be a later push. A stay without a record has nothing to acknowledge.
  if (goes_straight_on(x, p, p.acked) && std::min(p.announced, known) >= x.box.joined)
    return;
  auto stay = stay_ahead(x, p);
  if (!stay
      || (p.announced >= stay->first
          && (known >= stay->first || stay->first > x.head || p.announced_at == state_.now.steady)))
    return;
  p.announced = stay->first;
  p.announced_at = state_.now.steady;
  push_state(to, id, x);
}

void delivery::catch_up(online_device& to) {
  while (!to.reading && to.window.has_space_for_page() && !to.behind.empty()) {
    auto id = to.behind.front();
    to.behind.pop_front();
    auto& known = state_.list.at(id);
    auto& p = progress_of(to, id, known);
    p.queued = false;
    auto from = next_of(known, p).value_or(UINT64_MAX);
    if (from > known.visible_head())
      continue;
    if (auto most = to.who->max_backlog;
        most != 0 && p.acked == p.sent && known.last_visible() >= from + most)
      from = p.skip_to = known.last_visible();
    auto stay = stay_at_or_after(known.box, from);
    PARLEY_ASSERT(stay);
    auto end = stay->last == 0 ? known.visible_head() : std::min(stay->last, known.visible_head());
    to.reading = id;
    // With small pages, a device would never reach the head of a busy conversation.
    auto bytes =
      to.outrun ? limits::device_window_bytes - to.window.bytes() : limits::push_batch_bytes;
    io_.load({{keys::messages(id, from, end), to.window.room(), bytes, false},
              query::of_row(keys::conversation(id))},
             [this, page = loading_page{to.who->session, id, p.sent, known.visible_head()}](
               const rows& found) { take_page(page, found); });
  }
}

void delivery::take_page(const loading_page& page, const rows& x) {
  auto to = state_.device_of(page.session);
  if (to == nullptr || !to->is_ready())
    return; // Gone, or taken back meanwhile.
  to->reading = {};
  auto& known = state_.list.at(page.conversation);
  if (!known.head_known) // It is read again when the room has answered.
    return catch_up(*to);
  auto& p = progress_of(*to, page.conversation, known);
  to->outrun = known.visible_head() > page.head;
  auto stale = p.sent != page.sent; // A resend went back meanwhile.
  auto first = known.first;
  learn_first(known, x.results[1]);
  auto view = view_of(known, x.results[1]);
  for (auto& row : x.results[0]) {
    auto stored = wire::decode_server(row.value);
    if (!stored)
      break;
    auto& message = std::get<wire::message>(stored->body);
    offer(*to, page.conversation, known, p,
          {message.seq, message.ordinal, message.time, message.sender, message.device,
           message.counter, without_unseen_edit(row.value, view, known.first)},
          x.results[0].size());
  }
  introduce_senders(*to);
  auto moved = p.sent != page.sent || known.first != first;
  if (!stale && !moved && to->window.empty()) {
    heads_.doubt(known);
    return;
  }
  fall_behind(*to, page.conversation);
  if (moved || stale)
    catch_up(*to);
}

// -- acknowledgements -----------------------------------------------------------------------

void delivery::decide(const waiting_request& x, const wire::ack& body) {
  auto from = state_.device_of(x.from->session);
  if (from == nullptr || !from->cursors_loaded)
    return; // Taken back: what it acknowledges comes again.
  auto is_valid = true;
  for (auto& at : body.cursors)
    is_valid &= acknowledge(*from, at);
  if (!is_valid)
    io_.refuse(x, ec::bad_ack);
  go_back(*from, from->window.take_lost(limits::resend_after));
  catch_up(*from);
  people_.show_unsaid(*from);
  if (from->profiles.has_outdated()) [[unlikely]]
    push_outdated_profiles(state_, io_, *from);
}

bool delivery::acknowledge(online_device& to, const wire::cursor& at) {
  auto found = state_.list.find(at.conversation);
  if (found == state_.list.end())
    return to.may_have_got(at.conversation);
  auto& known = found->second;
  auto& p = progress_of(to, at.conversation, known);
  if (at.seq > std::max(p.sent, p.pushed)
      && (!to.taken_back
          || at.seq > known.visible_head())) // Else an earlier life of this inbox did.
    return !known.head_known && to.taken_back;
  p.placed = true;
  p.sent = std::max(p.sent, at.seq);
  p.heard = std::max(p.heard, at.seq);
  if (at.seq <= p.acked)
    return true;
  if (!to.window.empty())
    state_.out->time(stage::ack, to.window.oldest(), state_.now.steady);
  if (state_.out->traces())
    state_.out->tracer->note(
      {state_.now.wall, at.conversation, at.seq, passed::acknowledged, state_.account->name, to.id},
      p.acked + 1);
  p.acked = at.seq;
  to.window.acknowledge(at.conversation, at.seq);
  if (!to.window.holds(at.conversation))
    p.acked = p.sent; // What it wrote itself behind that.
  to.tries = 0;
  to.resend_at = to.window.empty() ? never : state_.now.steady + limits::resend_after;
  receipts_.note_delivered(at.conversation, known, at.seq);
  if (p.acked - p.written >= limits::cursor_write_every)
    cursors_.write();
  else
    cursors_.write_soon();
  if (to.is_ready())
    fall_behind(to, at.conversation, known, p);
  return true;
}

/// What a device holds was delivered, also if the room has lost the receipt.
void delivery::note_held(const online_device& by, conversation_id id, list_entry& x) {
  if (!x.own_known || !x.head_known)
    return;
  auto at = by.conversations.find(id);
  if (at != by.conversations.end() && at->second.heard > at->second.began)
    receipts_.note_delivered(id, x, std::min(at->second.heard, x.visible_head()));
}

std::vector<session_id> delivery::resend_late() {
  std::vector<session_id> silent;
  for (auto& to : state_.devices) {
    if (state_.now.steady < to.resend_at)
      continue;
    if (to.window.empty())
      to.resend_at = never;
    else if (state_.is_behind
             && state_.now.steady < to.window.oldest() + limits::resend_after_when_behind)
      to.resend_at = state_.now.steady + limits::resend_after;
    else if (to.tries == limits::resend_tries)
      silent.push_back(to.who->session);
    else
      resend(to);
  }
  return silent;
}

void delivery::resend(online_device& to) {
  ++to.tries;
  state_.out->count(counted::pushed_again);
  to.resend_at = state_.now.steady
                 + backoff(limits::resend_after, to.tries, std::chrono::minutes{2},
                           limits::resend_jitter, random_number());
  go_back(to, to.window.take_all());
  catch_up(to);
}

std::chrono::microseconds delivery::deadline() const noexcept {
  auto next = never;
  for (auto& x : state_.devices)
    next = std::min(next, x.resend_at);
  return next;
}

/// What was pushed of these is pushed again.
void delivery::go_back(online_device& to, const std::vector<conversation_id>& lost) {
  for (auto id : lost) {
    auto& p = progress_of(to, id, state_.list.at(id));
    if (state_.out->traces())
      state_.out->tracer->note(
        {state_.now.wall, id, p.sent, passed::pushed_again, state_.account->name, to.id},
        p.acked + 1);
    p.sent = p.acked;
    fall_behind(to, id);
  }
}

/// A device that was never seen starts at the heads and pulls what is older. In an absent shard it
/// may start earlier, so that it misses nothing.
void delivery::seed(online_device& x) {
  auto stored = state_.known_device(x.id);
  if (stored == nullptr || std::exchange(x.is_seeding, true))
    return;
  effect change;
  for (auto& [id, known] : state_.list) {
    if (x.conversations.contains(id))
      continue;
    auto seq = known.head_known ? known.visible_head() : known.least_head();
    auto& told = x.conversations[id];
    told = {seq, seq, seq, false, false, known.box.joined};
    told.heard = told.began = seq;
    change.put(keys::cursor(state_.id, x.id, id), record::encode(record::cursor{seq, 0, seq}));
  }
  stored->seeded = true;
  x.seeded_at = stored->seeded_at = stored->checked_upto = state_.account->list_index.last_rest;
  change.put(keys::account(state_.id), record::encode(*state_.account));
  io_.commit(std::move(change), [this, session = x.who->session] {
    auto seeded = state_.device_of(session);
    if (seeded == nullptr)
      return;
    seeded->seeded = true;
    for (auto& [id, known] : state_.list)
      fall_behind(*seeded, id);
    catch_up(*seeded);
  });
}

} // namespace parley::core
