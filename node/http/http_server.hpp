#pragma once

#include "actors/core/net/tls.hpp"
#include "actors/core/web/http_answer.hpp"
#include "actors/core/web/http_request.hpp"

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

namespace parley {

/// Serves HTTP apart from the engine's threads, so that it answers when they are stuck. Each
/// connection gets a thread and one answer, and there are at most limits::http_connections.
///
/// core::http_reader bounds the size of a request. The request must arrive within
/// limits::http_patience, and the client has as long again to take the answer.
class http_server {
public:
  /// Gets a request and the client's address. Runs in the connection's thread, and may block.
  using handler = std::function<core::http_answer(const core::http_request&, const std::string&)>;

  /// Returns the certificate for the next connection; null for plain text.
  using certificate = std::function<std::shared_ptr<core::tls_context>()>;

  /// Takes over a socket that listens.
  http_server(int listening, handler answer, certificate tls);

  /// Waits for the handlers that are running.
  ~http_server();

  http_server(const http_server&) = delete;
  http_server& operator=(const http_server&) = delete;

private:
  class connection;

  void accept_all();
  void take_place();
  void free_place();

  int listening_;
  handler answer_;
  certificate tls_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> crowded_{false}; ///< A connection waits for a place.
  std::mutex mutex_;
  std::condition_variable freed_;
  size_t connections_ = 0;
  std::thread acceptor_;
};

} // namespace parley
