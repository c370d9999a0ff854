#pragma once

#include "schema/wire.hpp"
#include "tools/client/connection.hpp"
#include "tools/parleyctl/transfer/node_access.hpp"

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <string>

namespace parley::ctl::transfer {

/// The connection broke, or an answer did not come in time.
struct link_lost : std::runtime_error {
  using runtime_error::runtime_error;
};

/// One connection of the client library, for a thread that waits for each answer. Another thread
/// runs `context`, and does so for as long as the link lives.
class blocking_link final : client::connection::owner {
public:
  /// Begins to connect.
  blocking_link(asio::io_context& context, const node_access& how, const address& to);
  ~blocking_link();

  blocking_link(const blocking_link&) = delete;
  blocking_link& operator=(const blocking_link&) = delete;

  /// Returns the frame that answers the request. Throws link_lost, after which the link is useless.
  frame exchange(const wire::client_body& request, std::chrono::milliseconds timeout);

  /// SHA-256 of the node's certificate, once something was answered; empty for plain text.
  const std::string& certificate() const noexcept {
    return certificate_;
  }

private:
  void on_connected() override;
  void on_frame(std::string_view bytes) override;
  void on_disconnected(const std::string& why) override;

  template <class Fact>
  void wait_for(std::unique_lock<std::mutex>& lock, std::chrono::milliseconds timeout, Fact fact);
  void send(const frame& bytes);

  asio::io_context& context_;
  std::shared_ptr<client::connection> connection_;
  std::mutex mutex_; ///< Guards all that follows.
  std::condition_variable changed_;
  bool connected_ = false;
  std::string certificate_;
  uint64_t awaited_ = 0;
  frame answer_;
  std::string failure_;
};

} // namespace parley::ctl::transfer
