#pragma once

#include <chrono>
#include <cstddef>

// The limits that let a reconnect storm end.

namespace parley::limits {

using namespace std::chrono_literals;

/// Connections that an I/O loop accepts in one round. Accepting must outpace the handshakes,
/// because the kernel's queue serves the oldest first and keeps clients that have left.
inline constexpr size_t accepts_per_round = 16;

/// An I/O loop starts no further TLS handshake in a round that has spent this time on them.
inline constexpr auto handshake_time_per_round = 1ms;

/// While a new connection has waited this long, the newest is served first: its client has the
/// most time left to finish the login.
inline constexpr auto newest_first_after = 1s;

/// For each such time in the longest round trip between nodes, each shard may have one more login
/// in flight. If a login takes three round trips, an I/O thread can admit 5,000 a second.
inline constexpr auto round_trip_per_login = 4ms;

} // namespace parley::limits
