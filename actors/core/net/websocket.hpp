#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

enum class websocket_side : uint8_t { server, client };

/// What its messages are. If that was not agreed on, the first one decides.
enum class websocket_kind : uint8_t { binary, text, undecided };

/// A text message of a connection whose sides may compress (RFC 7692), as far as it has arrived.
struct websocket_message {
  std::string payload;
  bool is_compressed = false;
  bool is_whole = false;
};

/// What reads WebSocket frames takes more memory than a connection that is idle. So it is lent to
/// connections while a frame of theirs is incomplete. For one thread.
class websocket_parsers {
public:
  struct parser;

  explicit websocket_parsers(websocket_side side = websocket_side::server);
  ~websocket_parsers();

  std::unique_ptr<parser> lend();
  void take_back(std::unique_ptr<parser> x);

  const websocket_side side;

private:
  std::vector<std::unique_ptr<parser>> idle_;
};

/// One side of a WebSocket (RFC 6455) as a step machine. Like TLS it carries a stream of bytes:
/// where binary messages begin and end means nothing. A text has a zero byte behind it, which none
/// may contain.
///
///   socket -> open -> bytes of binary messages
///   bytes  -> seal -> socket, as one message
class websocket {
public:
  explicit websocket(websocket_parsers& shared, websocket_kind kind = websocket_kind::binary);
  ~websocket();
  websocket(const websocket&) = delete;
  websocket& operator=(const websocket&) = delete;

  /// Appends to `plain` what was said, and to `sealed` what must be answered. False once the
  /// connection is to end: the other side says goodbye, or breaks the rules.
  /// With `messages` the other side may compress, and its messages go there instead of to `plain`.
  bool open(std::string_view arrived, std::vector<char>& plain, std::vector<char>& sealed,
            std::list<websocket_message>* messages = nullptr);

  void seal(std::string_view plain, std::vector<char>& sealed) const;

  /// Sends a text message whose payload is compressed already.
  void seal_compressed(std::string_view payload, std::vector<char>& sealed) const;

  /// `wants_word`: take_pong() tells of the answer.
  void ping(std::vector<char>& sealed, bool wants_word = false) const;

  /// Whether such a ping was answered since the last call.
  bool take_pong() noexcept {
    return std::exchange(ponged_, false);
  }

  void close(uint16_t code, std::string_view reason, std::vector<char>& sealed) const;

  websocket_kind kind() const noexcept {
    return kind_;
  }

private:
  bool take_whole_message(std::string_view& arrived, std::vector<char>& plain,
                          std::list<websocket_message>* messages) const;
  void append(uint8_t opcode, std::string_view payload, std::vector<char>& sealed) const;

  websocket_parsers& shared_;
  std::unique_ptr<websocket_parsers::parser> parser_; ///< While a message is incomplete.
  websocket_kind kind_;
  bool ponged_ = false;
};

/// What proves that a server has understood a request with this key (RFC 6455, 4.2.2).
std::string websocket_accept(std::string_view key);

} // namespace parley::core
