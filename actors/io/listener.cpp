#include "actors/io/listener.hpp"

#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/limits/backups.hpp"

namespace parley {

namespace {

/// So many are taken beyond the limit, to be told why they are closed.
constexpr size_t farewells = 32;

} // namespace

void listener_state::accept(const caf::io::new_connection_msg& x) {
  auto there = dir->connections.load();
  if (!accepting_ || there >= dir->connections_max)
    log::warn("event=connection-refused peer={} reason={}", self->remote_addr(x.handle),
              accepting_ ? "too-many-connections" : "stopping");
  if (accepting_ && there < dir->connections_max + farewells)
    fork_session(self, x.handle, dir, thread, behind_proxy);
  else
    self->close(x.handle);
}

void listener_state::open_when_ready() {
  if (!accepting_)
    return;
  if (dir->holds_clients || dir->fence_unchecked.load())
    return self->delayed_send(self, limits::held_clients_checked_every, tick{});
  // typed_broker::add_tcp_doorman takes a socket for a port in CAF 0.17.6.
  self->add_doorman(socket);
}

void listener_state::stop() {
  accepting_ = false;
  self->close_all();
}

listener_actor::behavior_type listener(broker_of<listener_actor, listener_state> self,
                                       directory_ptr dir, size_t thread,
                                       caf::io::network::native_socket socket, bool behind_proxy) {
  self->state.dir = std::move(dir);
  self->state.thread = thread;
  self->state.behind_proxy = behind_proxy;
  self->state.socket = socket;
  self->state.open_when_ready();
  return {
    [self](const caf::io::new_connection_msg& x) { self->state.accept(x); },
    [](const caf::io::acceptor_closed_msg&) { log::info("event=listener-closed"); },
    [self](tick) { self->state.open_when_ready(); },
    [self](drain) { self->state.stop(); },
  };
}

} // namespace parley
