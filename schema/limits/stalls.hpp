#pragma once

#include <chrono>
#include <cstddef>

// The limits of the stall recorder.

namespace parley::limits {

using namespace std::chrono_literals;

/// A step of an actor, a turn of an I/O loop or a sync that takes longer is a stall. Users notice
/// a delay from about this length.
inline constexpr auto stall_after = 100ms;

/// A node keeps so many of its latest stalls for operators.
inline constexpr size_t stalls_kept = 100;

/// At most one stall of each kind is logged in this time, so a slow disk does not fill the log.
inline constexpr auto stall_logged_every = 1s;

} // namespace parley::limits
