#pragma once

#include "actors/core/session/admission_control.hpp"
#include "schema/wire.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace parley::core {

/// Returns false for the requests that an overloaded node still accepts. They do not count as part
/// of its queue either.
bool may_be_shed(const wire::client_body& x);

/// One connection's part in admission control. After a refusal the connection pauses for that
/// shard, so that the sends that are already on their way cannot overtake the refused one. Each
/// further request of the same read lengthens the pause, by its share of the refused backlog.
class load_shedding {
public:
  using time = std::chrono::microseconds;

  /// Returns how long the client must wait, or nothing if the request is admitted.
  std::optional<std::chrono::milliseconds>
  refusal(admission_control& node, admission_control::ticket x, size_t unanswered, time now);

private:
  static_assert(shard_count <= 64);

  uint64_t paused_shards_ = 0; ///< One bit each.
  time paused_until_{};
  time refused_at_{}; ///< When the last pause of a shard began.
};

} // namespace parley::core
