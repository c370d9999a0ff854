#pragma once

#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "actors/core/inbox/list/list_answers.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// The requests by which users read conversations, and pin, mute or hide them.
class conversation_requests {
public:
  conversation_requests(inbox_state& state, inbox_io& io, conversation_heads& heads,
                        list_store& store, unread_counter& counter, list_answers& list,
                        receipt_queue& receipts, presence& people, pushes& push)
      : state_(state), io_(io), heads_(heads), store_(store), counter_(counter), list_(list),
        receipts_(receipts), people_(people), pushes_(push) {
    // nop
  }

  void decide(const waiting_request& x, const wire::read& body);
  void decide(const waiting_request& x, const wire::change_conversation& body);
  void decide(const waiting_request& x, const wire::read_all& body);
  void decide(const waiting_request& x, const wire::ask_delivery& body);
  void execute(uint64_t ticket, const explain_delivery& x);

private:
  /// Refuses the request with `retry` if the conversation's shard is absent.
  void await_head(const waiting_request& x, conversation_id id, std::function<void()> then);

  /// Calls `then` when the head is known, or refuses the request.
  template <class F>
  void with_head(const waiting_request& x, const wire::cursor& named, F then);

  void mark_read(const waiting_request& x, const wire::cursor& to);
  void mark_all_read(const waiting_request& x);
  void read_all_that_expired(const waiting_request& x, conversation_id id);
  void move_read_cursor(const waiting_request& x, conversation_id id, seq_t seq, ordinal_t ordinal);
  ec apply(list_entry& of, const wire::change_conversation& what) const;
  void put_box(effect& change, conversation_id id);
  void tell_devices(conversation_id id, session_id except);
  void write_box(const waiting_request& x, conversation_id id);
  void show_state(const waiting_request& x, conversation_id id);

  inbox_state& state_;
  inbox_io& io_;
  conversation_heads& heads_;
  list_store& store_;
  unread_counter& counter_;
  list_answers& list_;
  receipt_queue& receipts_;
  presence& people_;
  pushes& pushes_;
};

} // namespace parley::core
