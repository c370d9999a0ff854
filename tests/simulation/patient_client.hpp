#pragma once

#include "schema/wire.hpp"
#include "tests/simulation/server.hpp"

#include <functional>
#include <string>

namespace parley::simulation {

/// A program that makes one request at a time, and repeats it over new connections until it has an
/// answer that is final. It acknowledges what it is pushed.
class patient_client {
public:
  using heard = std::function<void(const wire::server_body&)>;

  patient_client(server& node, const wire::client_body& login);

  /// The request before has its answer.
  void ask(const wire::client_body& what, heard then);

  /// Connects, and repeats what has had no answer.
  void look_after();

  /// Begins again, as after a silence.
  void reconnect();

  /// The bytes of all messages that were pushed.
  const std::string& pushed() const noexcept {
    return pushed_;
  }

private:
  void receive(const parcel& x);
  void take(uint64_t request, const frame& bytes);

  server& node_;
  frame login_;
  frame request_;
  heard then_;
  uint64_t number_ = 1; ///< The last request's number; the login has 1.
  uint64_t connections_ = 0;
  session_id session_;
  bool is_in_ = false;
  bool is_sent_ = false;
  std::chrono::microseconds heard_at_{};
  std::string pushed_;
};

} // namespace parley::simulation
