#include "actors/cluster/connector.hpp"

#include "actors/spawn.hpp"
#include "schema/limits/cluster.hpp"

#include <caf/actor_cast.hpp>
#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <memory>
#include <set>
#include <string>

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

namespace parley {

namespace {

/// -1 if nobody takes it in time.
int connect_to(const addrinfo& at, std::chrono::microseconds patience) {
  auto socket = ::socket(at.ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  timeval limit{patience.count() / std::micro::den, patience.count() % std::micro::den};
  ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit); // connect(2) heeds it.
  if (socket == -1 || ::connect(socket, at.ai_addr, at.ai_addrlen) == 0)
    return socket;
  ::close(socket);
  return -1;
}

int connect_to(const address& x, std::chrono::microseconds patience) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(x.host.c_str(), std::to_string(x.port).c_str(), &wanted, &found) != 0)
    return -1;
  std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> all{found, &::freeaddrinfo};
  auto socket = -1;
  for (auto at = found; at != nullptr && socket == -1; at = at->ai_next)
    socket = connect_to(*at, patience);
  return socket;
}

/// What the other side has published, as CAF's middleman finds it; but that one tries one node
/// after the other, and waits for each as long as it takes.
exchange_actor meet(caf::actor_system& system, int socket, uint16_t port,
                    std::chrono::milliseconds patience) {
  auto& middleman = system.middleman();
  auto connection = middleman.backend().new_scribe(socket);
  exchange_actor result;
  auto said = false;
  caf::scoped_actor asker{system};
  asker
    ->request(middleman.named_broker<caf::io::basp_broker>(caf::atom("BASP")),
              caf::duration{patience}, caf::connect_atom_v, connection, port)
    .receive(
      [&](const caf::node_id&, const caf::strong_actor_ptr& who,
          const std::set<std::string>& contract) {
        said = true;
        if (who && system.assignable(contract, system.message_types<exchange_actor>()))
          result = caf::actor_cast<exchange_actor>(who);
      },
      [](const caf::error&) {});
  if (!said)
    ::shutdown(socket, SHUT_RDWR); // Its number is not another one's while we have `connection`.
  return result;
}

} // namespace

exchange_actor find_exchange(caf::actor_system& system, const address& at,
                             std::chrono::milliseconds patience) {
  auto socket =
    connect_to(at, std::min<std::chrono::milliseconds>(patience, limits::peer_connects_within));
  return socket == -1 ? exchange_actor{} : meet(system, socket, at.port, patience);
}

void connector_state::connect(peer_actor asker) {
  if (auto found = find_exchange(self->system(), to, limits::peer_speaks_within))
    self->send(asker, found);
  else
    self->delayed_send(self, limits::peer_retry, std::move(asker));
}

connector_actor::behavior_type connector(self_of<connector_actor, connector_state> self,
                                         address to) {
  self->state.to = std::move(to);
  return {
    [self](peer_actor& asker) { self->state.connect(std::move(asker)); },
    [self](address& x) { self->state.to = std::move(x); },
  };
}

connector_actor spawn_connector(caf::local_actor* parent, address to) {
  return parent->spawn<caf::detached>(connector, std::move(to));
}

} // namespace parley
