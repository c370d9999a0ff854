#pragma once

#include "actors/contracts.hpp"
#include "actors/core/session/turnstile.hpp"
#include "actors/core/session/watch_board.hpp"
#include "actors/core/web/web_commons.hpp"
#include "actors/io/session_book.hpp"
#include "actors/outgoing_queue.hpp"
#include "schema/limits/connections.hpp"

namespace parley {

/// One of the threads that serve clients: who is in it, and the way there. A
/// session lives and dies in one thread, which its id tells
/// (directory::thread_of).
struct io_thread {
  outgoing_router_actor outgoing_router;
  outgoing_queue outgoing; ///< For the outgoing router: hand_to_routers.

  /// Where the outgoing router finds the sessions. Only for the thread itself.
  session_book sessions;

  /// Logins by token that are on their way: a storm of them waits here, and not before
  /// what others say in the engine. Only for the thread itself.
  core::turnstile<session_id> logins{limits::logins_at_once};

  /// For its web connections. Only for the thread itself.
  core::web_commons web;

  /// Its sessions that watch rooms. Only for the thread itself.
  core::watch_board watchers;
};

} // namespace parley
