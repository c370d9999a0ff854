#include "node/node_network.hpp"

#include "actors/cluster/peer.hpp"
#include "actors/io/multiplexer.hpp"
#include "actors/log.hpp"
#include "node/listening_socket.hpp"
#include "node/machine.hpp"
#include "schema/limits/cluster.hpp"

#include <caf/io/middleman.hpp>

#include <csignal>
#include <thread>
#include <utility>

namespace parley {

namespace {

/// Replicas read the disk. A worker that waits for it must not hold back what other workers send.
runtime runtime_for_nodes() {
  auto workers = look_at_machine().cores / 2;
  return workers > 1 ? runtime{workers, scheduler::wakes::at_once} : runtime{1};
}

status wait_for_own_name(const std::string& host) {
  auto until = std::chrono::steady_clock::now() + limits::own_name_within;
  for (auto logged = false; is_name_of_no_address_here(host);) {
    if (!std::exchange(logged, true))
      log::warn("event=waiting-for-name host={} text=\"it has no address of this machine yet\"",
                host);
    if (is_told_to_stop())
      return {ec::stopping, "stopped while waiting for the name " + host};
    if (std::chrono::steady_clock::now() >= until)
      return {ec::internal, "cannot listen for nodes on " + host + ": after "
                              + std::to_string(limits::own_name_within.count())
                              + " s this name still has no address of this machine (--nodes)"};
    std::this_thread::sleep_for(limits::peer_retry);
  }
  return {};
}

} // namespace

node_network::node_network(const node_tls& tls, directory_ptr dir)
    : encrypted_(tls.enabled()), certificate_(tls), runtime_(runtime_for_nodes()) {
  if (runtime_.actors().num_workers() == 1) // A slow read would stall the links either way.
    runtime_.loop().run_actors_of(runtime_.actors());
  exchange_ = system().spawn(exchange, std::move(dir), started_);
}

status node_network::open() {
  if (encrypted_)
    if (auto read = certificate_.renew(); !read.ok())
      return read;
  runtime_.loop().serve_nodes([this] { return encrypted_ ? certificate_.current() : nullptr; });
  return {};
}

bool is_told_to_stop() {
  sigset_t pending;
  sigpending(&pending);
  return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

status node_network::listen(const address& at) {
  if (listens_)
    return {};
  if (auto known = wait_for_own_name(at.host); !known.ok())
    return known;
  listens_ =
    static_cast<bool>(system().middleman().publish(exchange_, at.port, at.host.c_str(), true));
  if (listens_)
    return {};
  return {ec::internal, "cannot listen for nodes on " + at.host + ":" + std::to_string(at.port)
                          + ": address in use or not ours"};
}

} // namespace parley
