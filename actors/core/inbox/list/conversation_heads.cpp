#include "actors/core/inbox/list/conversation_heads.hpp"

#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

conversation_heads::conversation_heads(inbox_state& state,
                                       std::function<void(conversation_id)> known)
    : state_(state), known_(std::move(known)) {
  // nop
}

void conversation_heads::tell_rooms() {
  rooms_to_tell_.clear();
  for (auto& [id, x] : state_.list)
    if (std::exchange(x.queued, false)
        || (!x.head_known && (!state_.devices.empty() || x.subscribed || x.head_ticket != 0)))
      enqueue(id, x);
  tell_more();
}

void conversation_heads::ask(const std::vector<conversation_id>& which) {
  auto ticket = state_.next_ticket();
  auto at_once = which.size() <= limits::conversations_at_once;
  for (auto id : which) {
    auto at = state_.list.find(id);
    if (at == state_.list.end())
      continue;
    auto& x = at->second;
    x.own_known = x.outdated = false;
    x.head_ticket = ticket;
    state_.list.set_head_known(x, false);
    at_once ? tell(id, x) : enqueue(id, x);
  }
  if (!at_once)
    tell_more();
}

void conversation_heads::enqueue(conversation_id id, list_entry& x) {
  if (!std::exchange(x.queued, true))
    rooms_to_tell_.push_back(id);
}

/// Goes on when these have answered, or soon.
void conversation_heads::tell_more() {
  tell_at_ = rooms_to_tell_.empty() ? never : state_.now.steady + limits::ask_again_after;
  for (auto left = limits::conversations_at_once; left != 0 && !rooms_to_tell_.empty(); --left) {
    auto id = rooms_to_tell_.front();
    rooms_to_tell_.pop_front();
    if (auto at = state_.list.find(id); at != state_.list.end()) {
      at->second.queued = false;
      tell(id, at->second);
    }
  }
  if (!rooms_to_tell_.empty())
    tell_at_ = state_.now.steady + limits::conversations_pause;
}

void conversation_heads::tell(conversation_id id, list_entry& x) {
  auto listens = !state_.devices.empty();
  if (!listens)
    unsubscribe(id, x);
  if (listens ? x.head_known && x.subscribed : x.head_ticket == 0)
    return;
  subscribe(id, x);
  if (x.head_known)
    settle(id);
}

void conversation_heads::subscribe(conversation_id id, list_entry& x) {
  if (x.box.left != 0) { // Nothing new can come after the end.
    x.head = x.own_upto = visible_end(x.box, x.box.left);
    x.head_ordinal = x.box.read_ordinal;
    x.own_known = true;
    x.head_ticket = 0;
    x.head_due_at = {};
    state_.list.set_head_known(x, true);
    return;
  }
  auto listens = !state_.devices.empty();
  state_.list.set_head_known(x, false);
  x.subscribed = x.subscribed || listens;
  state_.out->rooms.push_back(
    {id, parley::subscribe{state_.id, state_.epoch, x.box.joined, !x.own_known, !listens,
                           std::max<time_us>(x.head_ticket, 1)}});
  tell_at_ = std::min(tell_at_, state_.now.steady + limits::ask_again_after);
  expect_answer(x);
}

/// A repeated question does not extend the time.
void conversation_heads::expect_answer(list_entry& x) {
  if (!state_.in_cluster || x.head_due_at.count() != 0)
    return;
  x.head_due_at = state_.now.steady + limits::absent_after;
  check_at_ = std::min(check_at_, x.head_due_at);
}

void conversation_heads::find_absent_shards() {
  check_at_ = never;
  for (auto& [id, x] : state_.list)
    if (x.head_due_at > state_.now.steady)
      check_at_ = std::min(check_at_, x.head_due_at);
    else if (std::exchange(x.head_due_at, {}).count() != 0 && !x.head_known)
      state_.list.absent.add(mask_of(shard_of(id)));
}

void conversation_heads::resume_shards(shard_mask shards) {
  for (auto& [id, x] : state_.list)
    if (is_in(shards, id))
      x.head_due_at = {};
  tell_rooms();
}

void conversation_heads::unsubscribe(conversation_id id, list_entry& x) {
  if (std::exchange(x.subscribed, false))
    state_.out->rooms.push_back({id, parley::unsubscribe{state_.id, state_.epoch}});
}

void conversation_heads::doubt(list_entry& x) {
  state_.list.set_head_known(x, false);
  x.head_doubted = true;
  x.own_known = false;
  x.head_ticket = state_.next_ticket();
  tell_at_ = std::min(tell_at_, state_.now.steady + limits::read_again_after);
}

list_entry* conversation_heads::take(const head& x) {
  auto at = state_.list.find(x.conversation);
  if (at == state_.list.end())
    return nullptr;
  auto& known = at->second;
  known.head_due_at = {};
  auto is_open = known.head_ticket != 0;
  if ((state_.devices.empty() && !is_open) || (x.ticket != 0 && x.ticket < known.head_ticket))
    return nullptr;
  if (!x.has_own && (is_open || (x.seq > known.head && known.own_known))) {
    // An earlier life of the room may have stored something and told nobody, also of this user.
    ask({x.conversation});
    return nullptr;
  }
  if (x.seq >= known.head || known.head_doubted) {
    if (x.has_own || x.seq != known.head)
      known.head_sort_time = x.sort_time != 0 ? x.sort_time : x.time;
    known.head = x.seq;
    known.head_ordinal = x.ordinal;
    known.head_time = x.time;
  }
  state_.list.set_head_known(known, true);
  known.head_doubted = false;
  known.head_ticket = 0;
  return &known;
}

void conversation_heads::settle(conversation_id id) {
  if (state_.list.known_heads() == state_.list.size() && rooms_to_tell_.empty())
    tell_at_ = check_at_ = never;
  known_(id);
}

void conversation_heads::when_known(std::vector<conversation_id> which,
                                    std::function<void()> then) {
  auto is_known = [this](conversation_id id) {
    return state_.list.at(id).head_known || state_.list.absent.contains(id);
  };
  auto drop_known = [&] {
    while (!which.empty() && is_known(which.back()))
      which.pop_back();
  };
  drop_known();
  if (!which.empty() && state_.devices.empty() && state_.list.at(which.back()).head_ticket == 0) {
    std::erase_if(which, is_known);
    ask(which);
    drop_known();
  }
  if (which.empty())
    then();
  else
    waiters_.push_back({std::move(which), std::move(then)});
}

void conversation_heads::resume() {
  auto answered = state_.list.known_heads() + rooms_to_tell_.size() >= state_.list.size();
  if (!rooms_to_tell_.empty() && answered)
    tell_more();
  for (auto& x : std::exchange(waiters_, {}))
    when_known(std::move(x.missing), std::move(x.then));
}

void conversation_heads::tick() {
  if (state_.now.steady >= check_at_)
    find_absent_shards();
  if (state_.now.steady >= tell_at_)
    rooms_to_tell_.empty() ? tell_rooms() : tell_more();
}

} // namespace parley::core
