#pragma once

#include "schema/limits/connections.hpp"

#include <chrono>
#include <cstddef>
#include <deque>
#include <utility>

namespace parley {

/// Decides when the connections with output of the slow lane are written. A connection gets more
/// with each send(2) if its output waits for the inboxes and requests that are known to come.
///
/// `Connection` is a pointer to something with `has_slow_output()` and `write()`.
template <class Connection>
class slow_output {
public:
  using time = std::chrono::steady_clock::time_point;

  /// What the loop does besides.
  struct load {
    size_t reads = 0;        ///< In this round.
    bool makes_more = false; ///< Actors of the slow lane are still at work.
  };

  /// Call it when the connection's output begins to wait, not for each piece.
  void add(Connection x, time now) {
    waiting_.push_back({std::move(x), now});
  }

  /// Writes to a few connections, the oldest first. Returns false if all of them go on waiting.
  bool write_some(time now, load besides) {
    if (waiting_.empty() || must_wait(now - waiting_.front().since, besides))
      return false;
    for (size_t left = limits::slow_writes; left != 0 && !waiting_.empty();) {
      auto oldest = std::move(waiting_.front().connection);
      waiting_.pop_front();
      if (!oldest->has_slow_output()) // Other output has taken it along.
        continue;
      oldest->write();
      --left;
    }
    return true;
  }

  bool empty() const noexcept {
    return waiting_.empty();
  }

private:
  struct entry {
    Connection connection;
    time since{};
  };

  static bool must_wait(time::duration waited, load besides) {
    return (besides.reads >= limits::busy_round_reads
            && waited < limits::slow_output_waits_under_load)
           || (besides.makes_more && waited < limits::slow_output_waits);
  }

  std::deque<entry> waiting_;
};

} // namespace parley
