#include "actors/core/inbox/delivery/receipt_queue.hpp"

#include "schema/limits/delivery.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

receipt_queue::receipt_queue(inbox_state& state, presence& people)
    : state_(state), people_(people) {
  // nop
}

void receipt_queue::add(conversation_id id, list_entry& x) {
  x.rest_ticket = 0;
  if (x.box.left != 0 || std::exchange(x.receipt_due, true))
    return;
  auto direct = x.box.kind == wire::conversation_kind::direct;
  auto& queue = direct ? direct_ : rooms_;
  queue.ids.push_back(id);
  auto now = state_.now.steady;
  if (queue.at == never)
    queue.at = direct ? std::max(now, queue.sent_at + limits::receipt_every)
                      : now + limits::room_receipt_every;
}

void receipt_queue::add_all(bool only_rooms) {
  state_.list.receipts_changed = true;
  for (auto& [id, x] : state_.list)
    if (!only_rooms || x.box.kind != wire::conversation_kind::direct)
      add(id, x);
}

void receipt_queue::note_delivered(conversation_id id, list_entry& x, seq_t seq) {
  if (seq <= x.delivered)
    return;
  x.delivered = seq;
  add(id, x);
}

void receipt_queue::compare(conversation_id id, list_entry& x, const receipt& told) {
  auto now = make(x);
  auto known = told;
  auto is_unblocked = [this](user_id user) { return !people_.has_blocked(user); };
  if (known.truly.merge(now.truly) || known.shown.merge(now.shown) || known.discreet != now.discreet
      || (told.blocked && std::ranges::any_of(*told.blocked, is_unblocked)))
    add(id, x);
  x.delivered = std::max(x.delivered, told.truly.delivered);
}

void receipt_queue::send() {
  send(direct_);
  send(rooms_);
}

void receipt_queue::send(queue& which) {
  for (auto left = limits::conversations_at_once; left != 0 && !which.ids.empty(); --left) {
    auto id = which.ids.front();
    which.ids.pop_front();
    if (auto at = state_.list.find(id); at != state_.list.end()) { // Else its rest had the receipt.
      at->second.receipt_due = false;
      state_.out->rooms.push_back({id, make(at->second)});
    }
  }
  which.sent_at = state_.now.steady;
  which.at = which.ids.empty() ? never : state_.now.steady + limits::conversations_pause;
}

/// How far the user came, and what of it others may know: the table in docs/build/receipts.md. What
/// was delivered tells when a device is there, what was read tells what a person did.
receipt receipt_queue::make(const list_entry& x) const {
  receipt result{state_.id, {}, {std::max(x.delivered, x.box.read_seq), x.box.read_seq}};
  auto direct = x.box.kind == wire::conversation_kind::direct;
  auto other = direct ? people_.find_named(x.box.title) : nullptr;
  auto blocked = other != nullptr && other->blocked;
  auto close = x.wrote || (other != nullptr && other->contact);
  auto visibility = state_.visibility();
  result.discreet = !state_.privacy().receipts;
  if (!direct)
    result.blocked = people_.blocked();
  if (result.blocked && result.blocked->size() > limits::blocks_per_receipt) {
    result.blocked = nullptr;
    return result;
  }
  if (visibility == wire::visibility::nobody || blocked || (result.discreet && !direct))
    return result;
  if (visibility == wire::visibility::everyone || (direct && close))
    result.shown = result.truly;
  else if (!direct)
    result.shown = {x.box.read_seq, x.box.read_seq};
  if (result.discreet)
    result.shown.read = 0;
  return result;
}

void receipt_queue::tick() {
  for (auto which : {&direct_, &rooms_})
    if (state_.now.steady >= which->at)
      send(*which);
}

} // namespace parley::core
