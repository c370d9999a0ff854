#include "actors/core/inbox/list/conversation_rests.hpp"

#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/list/list_layout.hpp"
#include "actors/core/inbox/list/list_previews.hpp"
#include "actors/core/inbox/list/list_selection.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// After a session or a list, the head need not be asked for again: the room checks it anyway.
bool is_likely_current(const list_entry& x) {
  return x.box.left == 0 && x.head != 0 && x.own_upto == x.head && !x.outdated && !x.head_doubted;
}

} // namespace

// -- when -------------------------------------------------------------------------------------

bool conversation_rests::is_allowed() const {
  return (state_.list.indexed || is_eager_ || state_.list.size() >= limits::resting_list)
         && state_.format >= record::format_with_list_index && !state_.writes_fail
         && state_.is_open();
}

void conversation_rests::plan_in(std::chrono::microseconds delay) {
  if (is_allowed())
    due_at_ = std::min(due_at_, state_.now.steady + delay);
}

void conversation_rests::note_held(const online_device& by) {
  if (!by.is_ready() || !is_allowed())
    return;
  for (auto& [id, p] : by.conversations)
    if (auto& x = state_.list.at(id); x.head_known && is_settled_for(x, p)) {
      x.held_by = by.id;
      x.held_upto = x.head;
    }
}

void conversation_rests::after_session() {
  wants_all_ = is_allowed() && std::ranges::any_of(state_.list, [this](auto& x) {
                 return may_rest(x.first, x.second);
               });
  if (wants_all_)
    plan_in(limits::conversations_pause);
  else if (!pass_ && !has_stale_receipts())
    due_at_ = never;
}

void conversation_rests::after_list() {
  if (!state_.devices.empty() || state_.now.steady < next_after_list_)
    return;
  after_session();
  if (wants_all_)
    next_after_list_ = state_.now.steady + limits::rest_every;
}

void conversation_rests::plan() {
  has_grown_ = has_grown_ || (pass_ && state_.list.size() > active_);
  active_ = state_.list.size();
  if (std::exchange(state_.list.receipts_changed, false) && state_.list.indexed)
    follow_receipts();
  if (has_stale_receipts())
    plan_in(limits::conversations_pause);
  else if (active_ > limits::active_conversations || (is_eager_ && active_ != 0))
    plan_in(limits::rest_soon_after);
  else if (!state_.devices.empty() && active_ != 0)
    plan_in(limits::rest_after);
}

void conversation_rests::tick() {
  if (state_.now.steady < due_at_)
    return;
  due_at_ = never;
  if (!is_allowed())
    return;
  if (!state_.list.indexed) {
    index_.create();
    return plan_in(limits::conversations_pause);
  }
  if (!pass_)
    begin_pass();
  if (pass_)
    continue_pass();
  if (has_stale_receipts() && !pass_)
    sweep_receipts();
  if (pass_ || wants_all_ || has_stale_receipts())
    plan_in(limits::conversations_pause);
  else if (!state_.devices.empty())
    plan();
}

// -- which ------------------------------------------------------------------------------------

/// The counts of a rest must not depend on the time, or on the user's contacts. After a block, each
/// login announces the new stay until a message in it was acknowledged.
bool conversation_rests::may_rest(conversation_id id, const list_entry& x) const {
  auto mute_ends =
    x.box.is_muted(state_.now.trusted()) && x.box.settings.muted_until != wire::for_ever;
  auto has_mention = x.counted.any_mention && x.is_counted();
  auto is_reopened = x.box.kind == wire::conversation_kind::direct && x.box.left == 0
                     && x.box.joined > std::max<seq_t>(x.head, 1) && (x.head_known || x.head != 0);
  return !is_reopened && !x.box.large && !x.box.settings.pinned && !x.any_thread_mention
         && (x.unread() == 0 || !(mute_ends || has_mention)) && !pushes_.needs(id);
}

/// What a device holds enters the receipt only when the head is known.
bool conversation_rests::is_delivered(conversation_id id, const list_entry& x) const {
  return std::ranges::all_of(state_.devices, [&](online_device& to) {
    if (!to.is_ready() || !to.backlog_read || !x.head_known)
      return false;
    auto& p = progress_of(to, id, x);
    return !lacks_messages(x, p) && !p.queued && to.reading != id;
  });
}

void conversation_rests::begin_pass() {
  std::vector<conversation_id> found;
  for (auto& [id, x] : state_.list)
    if (may_rest(id, x) && is_delivered(id, x))
      found.push_back(id);
  std::chrono::microseconds idle = limits::rest_after;
  if (is_eager_ || found.size() > limits::active_conversations)
    idle = limits::rest_soon_after;
  if (!std::exchange(wants_all_, false) && !state_.devices.empty())
    std::erase_if(found, [this, since = state_.now.wall - idle.count()](conversation_id id) {
      return state_.list.at(id).active() > since;
    });
  if (found.empty())
    return;
  pass_ = std::make_unique<pass>();
  pass_->queue = std::move(found);
}

// -- how --------------------------------------------------------------------------------------

void conversation_rests::continue_pass() {
  auto now = state_.now.steady;
  std::vector<conversation_id> known;
  std::erase_if(pass_->asked, [&](auto& x) {
    auto has_answered = state_.list.at(x.first).head_known;
    if (has_answered)
      known.push_back(x.first);
    return has_answered || now >= x.second;
  });
  auto& [queue, asked, counting, requested, ends_at] = *pass_;
  if (now >= ends_at) // A room ignores a request that is out of date.
    for (auto& [id, ignored] : std::exchange(requested, {})) {
      state_.list.at(id).outdated = true;
      if (!state_.list.at(id).head_known)
        queue.push_back(id);
    }
  std::vector<conversation_id> next;
  auto is_busy = counting > 2 || requested.size() > 4 * limits::rests_at_once;
  for (auto taken = asked.size(); !is_busy && !queue.empty() && taken < limits::rests_at_once;
       ++taken) {
    auto id = queue.back();
    queue.pop_back();
    (state_.devices.empty() && is_likely_current(state_.list.at(id)) ? known : next).push_back(id);
  }
  for (auto id : next)
    asked.emplace_back(id, now + limits::ask_again_after);
  heads_.ask(next);
  if (!known.empty())
    count(known);
  if (!queue.empty() || !asked.empty() || counting != 0 || !requested.empty() || !index_.idle())
    return;
  pass_.reset();
  if (std::exchange(has_grown_, false))
    plan();
}

void conversation_rests::count(const std::vector<conversation_id>& which) {
  ++pass_->counting;
  counter_.count(which, [this, which](bool) {
    auto copies = std::make_shared<std::vector<list_row>>();
    for (auto id : which)
      if (auto at = state_.list.find(id); at != state_.list.end())
        copies->push_back({id, at->second});
    find_previews(state_, io_, copies, [this, which](bool) { request(which); });
  });
}

void conversation_rests::request(const std::vector<conversation_id>& which) {
  effect marks;
  auto ticket = state_.next_ticket();
  for (auto id : which) {
    auto at = state_.list.find(id);
    if (at == state_.list.end() || !is_allowed() || !may_rest(id, at->second))
      continue;
    at->second.box_dirty ? state_.put_mailbox(marks, id) : state_.put_active(marks, id);
    at->second.rest_ticket = ticket;
    state_.account->list_index.shards |= uint64_t{1} << shard_of(id).value;
  }
  io_.commit_in_background(std::move(marks), [this, which, ticket] {
    --pass_->counting;
    pass_->ends_at = state_.now.steady + limits::ask_again_after;
    for (auto id : which) {
      auto& x = state_.list.at(id);
      auto lacks_end = x.box.left != 0 && x.head != visible_end(x.box, x.box.left);
      if (x.rest_ticket != ticket || lacks_end || x.head != x.own_upto || x.head != x.preview_upto
          || (state_.lists_tenants() && x.box.tenant == 0))
        continue;
      ask_rest asked{ticket, x.box.joined, x.head, x.revisions, receipts_.make(x), x.first};
      if (x.box.left != 0) {
        enter(id, asked);
        continue;
      }
      pass_->requested[id] = asked;
      state_.out->rooms.push_back({id, asked});
    }
  });
}

void conversation_rests::on(const rest_decided& x) {
  if (!pass_)
    return;
  auto at = pass_->requested.find(x.conversation);
  if (at == pass_->requested.end() || at->second.ticket != x.ticket)
    return;
  auto asked = std::move(pass_->requested.extract(at).mapped());
  auto& known = state_.list.at(x.conversation);
  if (x.granted && known.outdated) // A room that wakes with a note reports a change.
    return pass_->queue.push_back(x.conversation);
  if (x.granted)
    return enter(x.conversation, asked);
  known.box.large = known.box_dirty = true;
  cursors_.write_soon();
}

void conversation_rests::enter(conversation_id id, const ask_rest& granted) {
  index_.add(id, [this, id, granted](list_entry& x, effect& rows) {
    if (x.rest_ticket != granted.ticket || x.head != granted.seq || x.revisions != granted.revisions
        || x.first != granted.first || x.outdated || x.untold || !x.is_counted() || !is_allowed()
        || !may_rest(id, x) || !is_delivered(id, x))
      return false;
    for (auto& device : state_.devices)
      cursors_.put(rows, device.id, id, progress_of(device, id, x));
    heads_.unsubscribe(id, x);
    return true;
  });
}

// -- receipts ---------------------------------------------------------------------------------

/// A rest includes a receipt, which depends on the user's privacy, and in rooms on their blocks.
void conversation_rests::follow_receipts() {
  auto& index = state_.account->list_index;
  auto privacy =
    2 * static_cast<uint64_t>(state_.visibility()) + (state_.privacy().receipts ? 1 : 0);
  uint64_t blocks = 0;
  if (auto& blocked = people_.blocked())
    for (auto user : *blocked)
      blocks += user.low;
  if (privacy == index.privacy && blocks == index.blocks)
    return;
  if (!has_stale_receipts())
    index.stale_chats = 0;
  if (privacy != index.privacy)
    index.stale_chats = index.last_rest;
  index.stale_rooms = index.last_rest;
  index.swept = index.first_rest - 1;
  index.privacy = privacy;
  index.blocks = blocks;
}

bool conversation_rests::has_stale_receipts() const {
  return state_.list.indexed
         && state_.account->list_index.swept < state_.account->list_index.stale_rooms;
}

/// Activates one batch between two passes, each of which puts the last batch to rest again.
void conversation_rests::sweep_receipts() {
  if (std::exchange(is_sweeping_, true))
    return;
  auto before = state_.account->list_index;
  auto range = keys::list_view(state_.id, list_layout::rested, before.swept + 1);
  range.to = keys::list_view(state_.id, list_layout::rested, before.stale_rooms + 1).from;
  store_.read({{range, limits::rests_at_once}}, [this, before](const rows& found) {
    auto& page = found.results[0];
    auto last = page.size() < limits::rests_at_once
                  ? before.stale_rooms
                  : keys::number_of_list_entry(page.back().key.bytes());
    read_resting(state_, store_, page, {}, [this, before, last](const std::vector<list_row>& all) {
      std::vector<conversation_id> stale;
      for (auto& x : all)
        if (x.entry.box.left == 0
            && (x.entry.box.kind != wire::conversation_kind::direct
                || x.version <= before.stale_chats))
          stale.push_back(x.id);
      store_.activate(stale, [this, before, last, stale] {
        effect marks;
        for (auto id : stale) {
          state_.put_active(marks, id);
          receipts_.add(id, state_.list.at(id));
        }
        if (auto& index = state_.account->list_index;
            index.privacy == before.privacy && index.blocks == before.blocks)
          index.swept = last;
        marks.put(keys::account(state_.id), record::encode(*state_.account));
        io_.commit(std::move(marks), [] {});
        is_sweeping_ = false;
        wants_all_ = true;
        plan_in(limits::conversations_pause);
      });
    });
  });
}

} // namespace parley::core
