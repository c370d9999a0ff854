#include "actors/admin/admin_listener.hpp"

#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/limits/operators.hpp"

namespace parley {

void admin_listener_state::accept(const caf::io::new_connection_msg& x) {
  if (endpoint->connections.load() >= limits::admin_connections) {
    log::warn("event=admin-connection-refused peer={} reason=too-many-connections",
              self->remote_addr(x.handle));
    self->close(x.handle);
    return;
  }
  ++endpoint->connections; // The session starts later, and subtracts itself when it ends.
  fork_admin_session(self, x.handle, endpoint);
}

admin_listener_actor::behavior_type
admin_listener(broker_of<admin_listener_actor, admin_listener_state> self,
               admin_endpoint_ptr endpoint, caf::io::network::native_socket socket) {
  self->state.endpoint = std::move(endpoint);
  // typed_broker::add_tcp_doorman takes a socket for a port in CAF 0.17.6.
  self->add_doorman(socket);
  return {
    [self](const caf::io::new_connection_msg& x) { self->state.accept(x); },
    [](const caf::io::acceptor_closed_msg&) { log::info("event=admin-listener-closed"); },
  };
}

} // namespace parley
