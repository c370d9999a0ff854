#include "actors/core/inbox/delivery/conversation_requests.hpp"
#include "actors/core/inbox/queries/delivery_query.hpp"
#include "actors/core/inbox/queries/room_query.hpp"
#include "actors/core/inbox/queries/wide_probes.hpp"
#include "schema/limits/additions.hpp"

namespace parley::core {

bool conversation_requests::admits_wide(const waiting_request& x, bool needs_heads) {
  if (needs_heads && must_ask())
    heads_.ask_once(state_.list.ids());
  if (needs_heads && !state_.list.heads_known()) {
    waiting_.push_back(x);
    return false;
  }
  auto most =
    x.from->is_trusted() ? limits::room_queries_per_second : limits::wide_requests_per_second;
  if (wide_rate_.take(per_second(most), state_.now.steady))
    return true;
  io_.refuse(x, {ec::too_fast,
                 "at most " + std::to_string(most) + " requests across conversations a second"});
  return false;
}

void conversation_requests::decide(const waiting_request& x, const wire::search_all& body) {
  if (admits_wide(x))
    probe_conversations(state_, io_, x, body.page);
}

void conversation_requests::decide(const waiting_request& x, const wire::unread_threads& body) {
  if (admits_wide(x))
    probe_conversations(state_, io_, x, body.page);
}

void conversation_requests::decide(const waiting_request& x, const wire::list_scheduled& body) {
  if (admits_wide(x))
    probe_conversations(state_, io_, x, body.page);
}

void conversation_requests::decide(const waiting_request& x, const wire::query_rooms& body) {
  if (admits_wide(x, !body.name.empty()))
    query_rooms(state_, io_, x);
}

/// The session then marks the threads in the rooms that the answer names.
void conversation_requests::decide(const waiting_request& x, const wire::read_all&) {
  if (!admits_wide(x))
    return;
  effect change;
  std::vector<conversation_id> changed;
  for (auto& [id, known] : state_.list) {
    auto moves = known.behind() != 0;
    if (std::exchange(known.box.settings.unread_from, 0) == 0 && !moves)
      continue;
    if (moves) {
      known.box.read_seq = known.head;
      known.box.read_ordinal = known.head_ordinal;
      receipts_.add(id, known);
    }
    put_box(change, id);
    changed.push_back(id);
  }
  io_.commit_for(x, std::move(change), [this, x, changed] {
    count_unread(changed, [this, x, changed] {
      for (auto id : changed)
        tell_devices(id, {});
      probe_conversations(state_, io_, x, {});
    });
  });
}

void conversation_requests::decide(const waiting_request& x, const wire::ask_delivery& body) {
  delivery_query{state_, io_, people_, pushes_}.decide(x, body);
}

void conversation_requests::execute(uint64_t ticket, const explain_delivery& x) {
  delivery_query{state_, io_, people_, pushes_}.execute(ticket, x);
}

} // namespace parley::core
