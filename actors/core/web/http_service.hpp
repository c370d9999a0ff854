#pragma once

#include "actors/core/telemetry/http_meters.hpp"
#include "actors/core/web/http_call.hpp"
#include "actors/core/web/http_reader.hpp"
#include "actors/core/web/inner_client.hpp"
#include "actors/core/web/web_rules.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// What a connection asks over HTTP, one request after the other:
///
///   socket -> http_reader -> http_call -> frames -> session -> http_call -> socket
///
/// `out` takes what is to be sent.
class http_service {
public:
  using time = std::chrono::microseconds;

  /// `peer`: who is at the other end of the socket; `session`: how the log calls it. The outcome
  /// of each answer is appended to `answered`.
  http_service(const web_rules& rules, std::string peer, std::string session, time now,
               std::vector<http_outcome>& answered);

  void feed(std::string_view arrived, time now) {
    if (!requests_.waits())
      asked_at_ = now;
    requests_.feed(arrived);
  }

  /// A frame of the session's.
  void hear(std::string_view frame) {
    node_.hear(frame);
  }

  /// Does what can be done now. False once the connection is to end.
  bool go_on(time now, std::vector<char>& out);

  /// Frames for the session since the last call.
  std::vector<char> take_frames() {
    return node_.take_frames();
  }

  /// A request to go on as a WebSocket, if there was one.
  std::optional<http_request> take_upgrade() {
    return std::exchange(upgrade_, std::nullopt);
  }

  /// What arrived behind it.
  std::string take_rest() {
    return requests_.take_rest();
  }

  /// False while more has arrived than can be worked on.
  bool may_read() const noexcept;

  /// A moment has passed.
  void step() {
    if (call_)
      call_->go_on_later();
  }

  /// Whether it has to go on soon, though nothing arrives.
  bool is_waiting() const noexcept {
    return unread_ || (call_ && call_->is_waiting());
  }

  /// Whether a client has been idle, or too slow with a request.
  bool is_late(time now, time heard_at) const;

  /// The answer to this request is the last; false if there is none.
  bool finish() noexcept {
    ends_ = true;
    return call_ != nullptr;
  }

  const std::string& client() const noexcept {
    return client_;
  }

  bool changed_client() noexcept {
    return std::exchange(changed_client_, false);
  }

  std::string take_advice() {
    return std::exchange(advice_, {});
  }

private:
  enum class progress : uint8_t { none, made, ended };

  progress begin(std::vector<char>& out);
  progress wait_or_refuse(std::vector<char>& out);
  bool admits(const http_request& x, std::vector<char>& out);
  bool refuse(unsigned status, ec code, std::string_view text, std::vector<char>& out);
  bool answer(http_answer x, std::vector<char>& out);
  http_outcome outcome_of(unsigned status) const;
  bool work(std::vector<char>& out);
  bool show_methods(const http_request& x, const destination& to, std::vector<char>& out);

  const web_rules& rules_;
  std::vector<http_outcome>& answered_;
  std::string peer_;
  std::string client_;
  std::string session_;
  http_reader requests_;
  inner_client node_;
  std::unique_ptr<http_call> call_; ///< The one that is on its way.
  std::optional<http_request> upgrade_;
  std::string origin_;     ///< Of the page that asks.
  bool head_only_ = false; ///< This request is a HEAD.
  bool advised_ = false;   ///< The log has been told of an untrusted proxy on this connection.
  bool goes_on_ = true;    ///< Behind this request.
  bool ends_ = false;      ///< The node does not want another one.
  bool unread_ = false;    ///< The next request waits until the client has read more.
  bool continued_ = false; ///< The client was told to send the body.
  time asked_at_;          ///< Since when a request is not whole.
  time called_at_{};       ///< When `call_` began.
  time now_{};
  std::string_view route_; ///< Of this request; empty if it has none.
  std::string advice_;
  bool changed_client_ = false;
};

} // namespace parley::core
