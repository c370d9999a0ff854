#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <memory>
#include <string>

namespace parley::core {

/// The inbox of nobody in shard 0 creates the id secret (app_ids.hpp) at its first use, and gives
/// it to sessions once it is durable.
class id_secret {
public:
  id_secret(inbox_state& state, inbox_io& io) : state_(state), io_(io) {
    // nop
  }

  void decide(const waiting_request& x, const wire::resolve& body);

private:
  inbox_state& state_;
  inbox_io& io_;
  std::unique_ptr<std::string> known_; ///< It may not be durable yet.
};

} // namespace parley::core
