#pragma once

#include "node/node_network.hpp"
#include "persistence/objects/pause.hpp"

#include <stop_token>
#include <thread>

namespace parley {

/// Requests a stop when SIGTERM or SIGINT is pending. A starting node handles no signal yet, so
/// work that blocks needs this.
class stop_on_signal {
public:
  std::stop_token token() const noexcept {
    return stop_.get_token();
  }

private:
  static constexpr std::chrono::milliseconds poll_every{100};

  void watch(const std::stop_token& ended) {
    while (!is_told_to_stop())
      if (!pause_for(poll_every, ended))
        return;
    stop_.request_stop();
  }

  std::stop_source stop_;
  std::jthread thread_{[this](const std::stop_token& ended) { watch(ended); }};
};

} // namespace parley
