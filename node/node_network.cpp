#include "node/node_network.hpp"

#include "actors/cluster/peer.hpp"
#include "actors/io/multiplexer.hpp"
#include "node/machine.hpp"

#include <caf/io/middleman.hpp>

namespace parley {

namespace {

/// Replicas read the disk. A worker that waits for it must not hold back what other workers send.
runtime runtime_for_nodes() {
  auto workers = look_at_machine().cores / 2;
  return workers > 1 ? runtime{workers, scheduler::wakes::at_once} : runtime{1};
}

} // namespace

node_network::node_network(const node_tls& tls, uint64_t cluster, directory_ptr dir)
    : encrypted_(tls.enabled()), certificate_(tls), runtime_(runtime_for_nodes()) {
  exchange_ = system().spawn(exchange, cluster, std::move(dir), started_);
}

status node_network::open() {
  if (encrypted_)
    if (auto read = certificate_.renew(); !read.ok())
      return read;
  runtime_.loop().serve_nodes([this] { return encrypted_ ? certificate_.current() : nullptr; });
  return {};
}

status node_network::listen(const address& at) {
  listens_ = listens_ || system().middleman().publish(exchange_, at.port, at.host.c_str(), true);
  if (listens_)
    return {};
  return {ec::internal, "cannot listen for nodes on " + at.host + ":" + std::to_string(at.port)
                          + ": address in use or not ours"};
}

} // namespace parley
