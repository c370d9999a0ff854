#pragma once

#include "actors/core/writer/writer_io.hpp"

#include <memory>
#include <optional>
#include <string>

namespace parley::core {

/// The keeper of shard 0 creates the id secret (app_ids.hpp) at its first use, and gives
/// it to sessions once it is durable.
class id_secret {
public:
  id_secret(writer_state& state, writer_io& io) : state_(state), io_(io) {
    // nop
  }

  void decide(const waiting_request& x, const wire::resolve& body);

  void execute(uint64_t ticket, const resolve_name& x);

private:
  /// Takes the secret from its row, or returns the row of a new one. Returns nothing if it is
  /// damaged.
  std::optional<effect> learn(const rows& found);

  writer_state& state_;
  writer_io& io_;
  std::unique_ptr<std::string> known_; ///< It may not be durable yet.
};

} // namespace parley::core
