#pragma once

#include "tests/simulation/patient_client.hpp"

#include <deque>
#include <functional>
#include <string>
#include <string_view>

namespace parley::simulation {

/// Requests of several clients, each sent once the one before it has its final answer.
class request_script {
public:
  using sender = std::function<patient_client&()>;
  using request = std::function<wire::client_body()>;

  /// Adds a request that must succeed.
  void add(sender by, request make, patient_client::heard then = [](const wire::server_body&) {});

  /// Adds a request that is sent again until `accepts` returns true.
  void repeat(sender by, request make, std::function<bool(const wire::server_body&)> accepts);

  /// Records a failure unless the condition holds. A failure stops the script.
  void expect(bool holds, const std::string& failure);

  /// Sends the next request, if none is waiting for its answer.
  void advance();

  /// Only the client whose request waits for its answer connects and repeats.
  void look_after_sender() {
    if (is_asking_)
      steps_.front().by().look_after();
  }

  bool has_failed() const noexcept {
    return !failures_.empty();
  }

  bool is_done() const noexcept {
    return steps_.empty() && !is_asking_;
  }

  std::string failures() const {
    return failures_ + (is_done() ? "" : "a scripted request never gets its answer\n");
  }

private:
  struct step {
    sender by;
    request make;
    std::function<bool(const wire::server_body&)> accepts;
  };

  std::deque<step> steps_;
  bool is_asking_ = false;
  std::string failures_;
};

/// The login of the vendor's backend, which acts in the tenant.
wire::client_body vendor_in(std::string_view tenant);

} // namespace parley::simulation
