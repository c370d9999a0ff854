#pragma once

#include "schema/error.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace parley::core {

/// A node's observations of its disk in one second.
struct disk_look {
  status condition{};                        ///< Why the store refuses writes.
  uint64_t failures = 0;                     ///< Failed reads and writes since the start.
  std::chrono::microseconds longest_write{}; ///< 0: nothing was written.
};

/// Decides whether a disk is so full, faulty or slow that its node should lead nothing. Such a
/// leader is worse than a dead one, because nobody takes its place.
class disk_watch {
public:
  /// Takes one look a second. Returns the trouble in words, or an empty text.
  std::string look(const disk_look& x);

private:
  uint64_t failures_ = 0;
  unsigned slow_seconds_ = 0;
  unsigned slow_for_ = 0;   ///< Seconds for which the disk still counts as slow.
  unsigned faulty_for_ = 0; ///< Seconds for which it still counts as faulty.
};

} // namespace parley::core
