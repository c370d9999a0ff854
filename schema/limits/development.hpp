#pragma once

#include <chrono>
#include <cstddef>

// The limits of a node for development.

namespace parley::limits {

using namespace std::chrono_literals;

/// The bytes of captured webhooks, and those of captured pushes. The oldest are dropped.
inline constexpr size_t captured_bytes = 16 << 20;

/// The longest wait of a request for something to be captured.
inline constexpr auto capture_wait_max = 30s;

/// The clock moves by at most this time in all, which keeps times far from an overflow.
inline constexpr auto skipped_time_max = 50 * 365 * 24h;

/// A move of the clock looks so often whether all that is due at one moment has fired, and fails
/// if that takes longer than the second time.
inline constexpr auto due_work_looked_at_every = 2ms;
inline constexpr auto due_work_within = 60s;

} // namespace parley::limits
