#pragma once

#include <chrono>

// The limits of clusters whose nodes are far apart.

namespace parley::limits {

using namespace std::chrono_literals;

/// A link's round trip is the shortest sample of one to two such periods. Queues and pauses only
/// ever lengthen a sample.
inline constexpr auto round_trip_period = 5s;

/// The election timeout and a backup's hold last at least so many round trips. An election takes
/// three of them, a hold four, and TCP needs more to repeat a lost packet.
inline constexpr int round_trips_per_timeout = 10;

/// After a broken connection, the node with the higher number dials so many round trips later.
inline constexpr int round_trips_before_redial = 3;

/// Timeouts grow with the round trip up to this one. The fixed ones allow for it.
inline constexpr auto longest_round_trip = 200ms;

} // namespace parley::limits
