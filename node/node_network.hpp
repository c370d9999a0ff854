#pragma once

#include "node/node_certificate.hpp"
#include "node/runtime.hpp"

namespace parley {

/// The connections with other nodes, and the exchange that they find. It has an actor system of its
/// own, so that no burst of clients delays a heartbeat.
class node_network {
public:
  node_network(const node_tls& tls, directory_ptr dir);

  /// Reads the certificate, if there is one. Call it before the first connection.
  status open();

  /// Does nothing if it listens already.
  status listen(const address& at);

  /// The directory is complete: the exchange hands frames to the peers from now on.
  void admit() {
    *started_ = true;
  }

  caf::actor_system& system() noexcept {
    return runtime_.system();
  }

  const node_certificate& certificate() const noexcept {
    return certificate_;
  }

private:
  bool encrypted_;
  node_certificate certificate_;
  runtime runtime_;
  std::shared_ptr<std::atomic<bool>> started_ = std::make_shared<std::atomic<bool>>();
  exchange_actor exchange_;
  bool listens_ = false;
};

/// For waits during the start: main() takes signals only once the node has started.
bool is_told_to_stop();

} // namespace parley
