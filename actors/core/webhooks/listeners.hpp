#pragma once

#include "actors/core/webhooks/dispatcher_io.hpp"

#include <map>

namespace parley::core {

/// Requests for `parleyctl webhook listen`. They do not leave the node by themselves: the listener
/// asks all nodes for them, again and again, and brings its answers along.
class listeners {
public:
  explicit listeners(dispatcher_io& io) : io_(io) {
    // nop
  }

  /// Takes theirs out of the requests of this step.
  void hold();

  /// Takes answers, and gives the next request if there is one.
  facts hear(const ask_dispatcher& x);

  /// Gives up requests without an answer, and removes the webhooks of listeners that are gone.
  void look_after(const cluster_settings& all);

private:
  struct held {
    http_post what;
    std::chrono::microseconds since;
    bool fetched = false;
  };

  void answer(uint64_t request, uint16_t status);

  dispatcher_io& io_;
  std::map<uint64_t, held> requests_;
  std::map<webhook_id, std::chrono::microseconds> heard_at_;
};

} // namespace parley::core
