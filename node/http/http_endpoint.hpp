#pragma once

#include "node/http/operator_calls.hpp"
#include "schema/address.hpp"
#include "schema/error.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace parley {

class http_server;

/// Where monitoring looks: `/metrics`, `/healthz`, `/readyz`. It has
/// threads of its own, and says nothing that names a user. Operators can give orders here, too.
class http_endpoint {
public:
  /// What it asks, from its own threads.
  struct sources {
    std::function<std::string()> metrics;           ///< In Prometheus' text format.
    std::function<std::string()> not_healthy;       ///< Why; empty if it is.
    std::function<std::string(bool all)> not_ready; ///< `all`: every shard needs a leader.
    std::function<std::string()> not_writing;       ///< Why; also when that passes by itself.
    std::function<core::http_answer(const operator_calls::call&)> order;
    std::function<std::shared_ptr<core::tls_context>()> certificate; ///< Null: plain text.
  };

  http_endpoint();

  /// Stops.
  ~http_endpoint();

  /// Takes the port, a free one if it is 0, and answers from now on. On an error one
  /// line for the operator.
  status open(const address& at, const sources& from);

  uint16_t port() const noexcept {
    return port_;
  }

private:
  std::unique_ptr<http_server> server_;
  uint16_t port_ = 0;
};

} // namespace parley
