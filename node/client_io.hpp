#pragma once

#include "actors/core/net/tls.hpp"
#include "actors/directory.hpp"
#include "schema/address.hpp"
#include "schema/error.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace parley {

class scheduler;

/// The I/O threads that serve clients. CAF has one loop over sockets to an actor
/// system, so each is a system of its own, in which outgoing routers, listeners and sessions
/// live and nothing else: what decides is in the engine's.
class client_io {
public:
  client_io();

  /// Stops.
  ~client_io();

  client_io(const client_io&) = delete;
  client_io& operator=(const client_io&) = delete;

  /// Takes the port: one socket for each of so many threads. On an error, one line
  /// for the operator.
  status listen(const address& at, size_t threads);

  /// One more port, for HTTP and WebSocket in plain text from a proxy; after the first.
  status listen_for_proxy(const address& at);

  /// The ports that it took; 0 if there is none for proxies.
  uint16_t port() const;
  uint16_t proxy_port() const;

  /// Starts the threads with their outgoing routers, as the directory's only ones. They also run
  /// the actors of `engine`, which outlives them.
  void start(directory_ptr dir, scheduler& engine);

  /// Makes all threads batch their socket calls. Returns false if io_uring is not available.
  bool use_io_uring();

  /// Clients must speak TLS with this certificate from now on; first before
  /// accept(). Any thread may call it.
  void serve_tls(const std::shared_ptr<core::tls_context>& certificate);

  /// Lets clients in.
  void accept();

  std::vector<listener_actor> listeners() const;

  /// Accepts nobody any more, and delivers nothing: when it returns, no outgoing router is
  /// left.
  void stop();

private:
  struct thread;

  std::vector<int> sockets_; ///< By thread.
  std::vector<int> proxy_sockets_;
  std::vector<std::unique_ptr<thread>> threads_;
  directory_ptr dir_;
};

} // namespace parley
