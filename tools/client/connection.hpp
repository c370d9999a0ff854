#pragma once

#include "actors/core/net/tls.hpp"
#include "actors/core/net/websocket_client.hpp"
#include "schema/address.hpp"
#include "schema/frame.hpp"
#include "tools/client/json_texts.hpp"

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace parley::client {

/// One connection to a node, plain TCP or TLS, and WebSocket over either, from the look-up of its
/// name to its end. It is never opened twice: whoever reconnects makes a new one.
///
/// Reads into one buffer that all connections of a thread share, so that ten
/// thousand idle ones cost nothing; only the start of an unfinished frame is
/// kept. Writes what was queued with one system call per `flush`.
///
/// Runs in the thread of its io_context. Handlers hold the connection by
/// shared_ptr; after `close` the owner hears nothing any more.
class connection : public std::enable_shared_from_this<connection> {
public:
  class owner {
  public:
    virtual void on_connected() = 0;

    /// A whole frame, aligned to eight; valid during the call.
    virtual void on_frame(std::string_view bytes) = 0;

    /// The connection failed, or the server closed it.
    virtual void on_disconnected(const std::string& why) = 0;

  protected:
    ~owner() = default;
  };

  /// How frames travel: as they are, in messages of a WebSocket, or there in JSON.
  enum class speech : uint8_t { frames, websocket, json };

  /// Plain text if there is nobody to `trust`.
  connection(asio::io_context& context, owner& who, std::shared_ptr<core::tls_context> trust = {},
             speech how = speech::frames);

  /// Raises the size limit of incoming frames above that of the client protocol.
  void accept_frames_up_to(size_t bytes) noexcept {
    max_frame_bytes_ = bytes;
  }

  void open(const address& to);

  /// Queues a frame; `flush` sends it.
  void write(const frame& bytes) {
    if (speech_ == speech::json)
      return texts_.add(bytes);
    auto view = bytes.bytes();
    auto& to = speech_ == speech::websocket ? said_ : trust_ ? plain_ : out_;
    to.insert(to.end(), view.begin(), view.end());
  }

  void flush();

  /// SHA-256 of the server's certificate; empty for plain text.
  std::string peer_digest() const {
    return tls_ ? tls_->peer_digest() : std::string{};
  }

  /// Closes without telling the owner.
  void close();

private:
  void connect(const asio::ip::tcp::endpoint& to);
  void connected();
  void begin_if_ready();
  void wait_for_input();
  void read();
  size_t read_some(char* to, size_t room, asio::error_code& error);
  size_t open_layers(char* to, size_t room, asio::error_code& error);
  size_t cut(std::string_view bytes);
  void fail(const std::string& why);

  asio::ip::tcp::socket socket_;
  asio::ip::tcp::resolver resolver_;
  owner* owner_;
  std::shared_ptr<core::tls_context> trust_;
  speech speech_;
  size_t max_frame_bytes_;
  std::unique_ptr<core::tls> tls_; ///< Once it is known with whom.
  std::unique_ptr<core::websocket_client> websocket_;
  bool begun_ = false;      ///< The owner was told that it is connected.
  std::vector<char> said_;  ///< To become a message of the WebSocket.
  json_texts texts_;        ///< The same, in JSON.
  std::vector<char> plain_; ///< To be sealed.
  std::vector<char> out_;   ///< To be sent.
  size_t written_ = 0;
  bool writing_ = false;
  std::string unfinished_; ///< The start of a frame.
};

} // namespace parley::client
