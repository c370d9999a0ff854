#pragma once

#include "actors/core/inbox/erasing/held_copies.hpp"
#include "actors/core/inbox/inbox_io.hpp"

#include <functional>

namespace parley::core {

/// The webhooks of the cluster, in the inbox of nobody. That of shard 0 has the original and
/// decides changes; all others keep a copy. So whichever node leads a shard reads from the shard's
/// own rows who is to be told of its messages. The settings of push, operators and backups stand in
/// the same row.
///
/// It also writes for the dispatcher, which is no writer itself, and passes questions on to it.
class webhook_book {
public:
  webhook_book(inbox_state& state, inbox_io& io, const held_copies& copies)
      : state_(state), io_(io), copies_(copies) {
    // nop
  }

  /// The shard's row.
  void load(const std::vector<row>& found);

  // Of shard 0.
  void execute(uint64_t ticket, const change_webhook& x);
  void execute(uint64_t ticket, const show_webhooks& x);
  void execute(uint64_t ticket, const change_push& x);
  void execute(uint64_t ticket, const show_push& x);
  void execute(uint64_t ticket, const change_operations& x);

  void execute(uint64_t ticket, const copy_webhooks& x);
  void execute(uint64_t ticket, const ask_dispatcher& x);
  void execute(uint64_t ticket, const dead_letters& x);
  void on(const dispatcher_rows& x);

  // Workers of feeds. The dispatcher answers them.
  void decide(const waiting_request& x, const wire::pull& body);
  void decide(const waiting_request& x, const wire::settle& body);

private:
  void pass_on(const waiting_request& x, uint64_t feed, decltype(worker_request::what) what);
  void keep(const webhooks_ptr& x, outcome then);
  void keep_changed(webhooks next, outcome result);
  void send_again(const keys::event_key& letter);

  inbox_state& state_;
  inbox_io& io_;
  const held_copies& copies_;
  webhooks_ptr own_; ///< As the shard's row has them, or will.
};

} // namespace parley::core
