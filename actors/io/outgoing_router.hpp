#pragma once

#include "actors/directory.hpp"

#include <caf/io/typed_broker.hpp>
#include <caf/stateful_actor.hpp>

#include <vector>

namespace parley {

class multiplexer;

/// The way from the scheduler's workers into an I/O thread. A worker that
/// sends to an idle broker writes to a pipe; so workers send one message for
/// many sessions here, and the outgoing router hands them on inside the thread: straight to
/// the connection where a session has only to write.
///
/// Lifecycle: spawned by the composition root as a broker without connections,
/// before the listener; lives as long as the node.
struct outgoing_router_state {
  static constexpr const char* name = "outgoing_router";

  explicit outgoing_router_state(outgoing_router_actor::broker_pointer self) : self(self) {
    // nop
  }

  void start(directory_ptr dir, size_t thread);
  void empty_queue();
  void tick_next_share();
  void tell_all(const unsure& x);
  void drain_all();
  actors_report show_sessions(const ask_actors& which) const;
  outcome show(const ask_session& x) const;

  outgoing_router_actor::broker_pointer self;

private:
  void flush_slowly(bool yes);
  void hand_over(parcel& x);
  void fan_out(parcel& x);
  template <class Message>
  void tell(session_id id, const Message& x);
  template <class Message>
  void tell_everybody(const Message& x);

  directory_ptr dir_;
  multiplexer* loop_ = nullptr;   ///< Null under a fake network.
  io_thread* thread_ = nullptr;   ///< In the directory.
  std::vector<parcel> taken_;     ///< From the outgoing queue; empty between messages.
  std::vector<session_id> round_; ///< Sessions that this round still ticks.
  size_t share_ = 0;
};

/// Spawned by the composition root in the I/O thread of that index.
outgoing_router_actor::behavior_type
outgoing_router(broker_of<outgoing_router_actor, outgoing_router_state> self, directory_ptr dir,
                size_t thread);

} // namespace parley
