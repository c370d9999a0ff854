#pragma once

#include "actors/core/keeper/settings/settings_commands.hpp"
#include "actors/core/keeper/shard/held_copies.hpp"

namespace parley::core {

/// Passes requests of operators and of feeds' workers on to the dispatcher of the node that leads
/// the shard, and writes for the dispatcher, which is no writer itself.
///
/// The settings travel with each request: a dispatcher that has just started has none yet.
class dispatcher_requests {
public:
  dispatcher_requests(writer_state& state, writer_io& io, settings_commands& settings,
                      held_copies& copies)
      : state_(state), io_(io), settings_(settings), copies_(copies) {
    // nop
  }

  void execute(uint64_t ticket, const ask_dispatcher& x);
  void execute(uint64_t ticket, const dead_letters& x);
  void decide(const waiting_request& x, const wire::pull& body);
  void decide(const waiting_request& x, const wire::settle& body);
  void on(const dispatcher_rows& x);

private:
  void pass_on(const waiting_request& x, webhook_id feed, decltype(worker_request::what) what);
  void read_letters(uint64_t ticket, const dead_letters& x);
  void send_again(const keys::event_key& letter);

  writer_state& state_;
  writer_io& io_;
  settings_commands& settings_;
  held_copies& copies_;
};

} // namespace parley::core
