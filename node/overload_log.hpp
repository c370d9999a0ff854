#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace parley {

/// Logs when admission control begins to refuse requests, while it goes on, and when it has ended.
class overload_log {
public:
  using time = std::chrono::microseconds;

  /// `shed`: all requests that were refused since the start.
  void look(uint64_t shed, size_t shards_behind, time now);

private:
  uint64_t logged_ = 0; ///< Refusals.
  time next_line_at_{};
  bool is_overloaded_ = false;
};

} // namespace parley
