#pragma once

#include "actors/core/net/websocket.hpp"
#include "actors/core/web/http_service.hpp"
#include "actors/core/web/json_stream.hpp"
#include "actors/core/web/web_commons.hpp"
#include "schema/error.hpp"

#include <chrono>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// What stands between a client that speaks HTTP and a session, which knows frames only:
///
///   socket -> receive -> frames -> session
///   session -> write, flush -> socket
///
///   asking --GET /v1/stream--> streaming --goodbye--> ended
///      +--------the last answer, or too slow-----------^
///
/// `out` takes what is to be sent. What it has to say to the session by itself take_frames() has.
class web_connection {
public:
  using time = std::chrono::microseconds;

  /// `peer`: who is at the other end of the socket; `session`: how the log calls it.
  web_connection(const web_rules& rules, web_commons& shared, std::string peer, std::string session,
                 time now);

  web_connection(const web_connection&) = delete; // `requests_` refers to a member.
  web_connection& operator=(const web_connection&) = delete;

  /// Whether a connection that begins so is one of these. A frame begins with less.
  static bool begins_with(char first) noexcept {
    return first >= 'A' && first <= 'Z';
  }

  /// Appends what is for the session to `frames`. False if the connection is to end.
  bool receive(std::string_view arrived, time now, std::vector<char>& frames,
               std::vector<char>& out);

  /// A frame of the session's.
  void write(std::string_view frame);

  /// All that was written since the last time becomes one message.
  void flush(time now, std::vector<char>& out);

  /// After a frame was written. Appends what follows from it for the session. False if the
  /// connection is to end.
  bool go_on(time now, std::vector<char>& frames, std::vector<char>& out);

  /// Time passed. False if the client has had enough of it.
  bool step(time now, std::vector<char>& out);

  /// Says why it ends.
  void close(ec why, std::vector<char>& out);

  /// The node is about to end. Whether a request is on its way, whose answer will be the last.
  bool finish() noexcept {
    return !ended_ && requests_ && requests_->finish();
  }

  /// Requests, and no stream: the session need not look after time.
  bool answers_requests() const noexcept {
    return requests_ != nullptr;
  }

  /// Whether go_on() has to follow a frame of the session's.
  bool follows_answers() const noexcept {
    return requests_ || (json_ && !ended_ && json_->can_go_on()) || has_backlog();
  }

  /// False while more has arrived than can be worked on.
  bool may_read() const noexcept {
    return requests_ ? requests_->may_read() : !has_backlog();
  }

  /// Whether it wants to go on soon, though nothing happens.
  bool is_waiting() const noexcept {
    return requests_ ? requests_->is_waiting() : has_backlog();
  }

  /// Who speaks, once they have asked for something: at the other end, or behind a proxy.
  const std::string& client() const noexcept {
    return client_;
  }

  /// Whether a proxy has named another client since the last call.
  bool changed_client() noexcept {
    return std::exchange(changed_client_, false);
  }

  /// What an operator can do about a client that was refused since the last call; empty if there
  /// was none.
  std::string take_advice() {
    return std::exchange(advice_, {});
  }

  /// Returns the outcomes of the HTTP answers so far. The caller clears them.
  std::vector<http_outcome>& answered() noexcept {
    return answered_;
  }

private:
  bool serve(time now, std::vector<char>& frames, std::vector<char>& out);
  bool begin_stream(const http_request& x, std::vector<char>& out);
  bool hear(std::string_view arrived, std::vector<char>& frames, std::vector<char>& out);
  bool hear_text(std::string_view said, std::vector<char>& frames, std::vector<char>& out);
  bool hear_messages(std::vector<char>& frames, std::vector<char>& out);
  bool refuse_length(std::vector<char>& out);

  /// Returns whether whole messages wait for the connection's next turn.
  bool has_backlog() const noexcept {
    return !ended_ && !messages_.empty() && messages_.front().is_whole;
  }

  const web_rules& rules_;
  web_commons& shared_;
  std::string client_;
  std::vector<http_outcome> answered_;
  std::unique_ptr<http_service> requests_; ///< Until a stream begins.
  std::optional<websocket> stream_;
  std::unique_ptr<json_stream> json_;     ///< If the stream has texts.
  std::string plain_;                     ///< Of the session, for the next message.
  std::string text_;                      ///< Of the client, until it is whole.
  std::list<websocket_message> messages_; ///< They arrive here if the client may compress.
  size_t inflated_ = 0;                   ///< The bytes of this turn.
  time heard_at_;
  time told_at_;
  time pinged_at_;
  std::string advice_;
  bool changed_client_ = false;
  bool ended_ = false;
};

} // namespace parley::core
