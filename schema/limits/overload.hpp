#pragma once

#include <chrono>
#include <cstddef>

// The limits of admission control.

namespace parley::limits {

using namespace std::chrono_literals;

/// The default of `--max-queue-delay`. A node refuses no request that it expects to answer in this
/// time.
inline constexpr auto max_queue_delay = 1000ms;

/// The expected wait, as a multiple of that delay, at which the heaviest senders are refused. The
/// margin covers the error of the estimate.
inline constexpr double queue_delay_margin = 1.1;

/// While a node refuses requests, it keeps its queues at this share of the delay. That leaves room
/// for the times in which it is slower, such as those of a compaction.
inline constexpr double queue_share_while_refusing = 0.65;

/// The lightest connections may wait longer by this multiple, so they are still admitted while
/// heavier ones keep the queue at their own limit.
inline constexpr double light_connection_headroom = 0.2;

/// Unanswered requests that the shards that are behind may always have together, and each of them.
/// So a few slow requests never count as overload.
inline constexpr size_t min_queue_total = 256;
inline constexpr size_t min_queue_per_shard = 8;

/// The queues are sampled this often. Rates of answers are measured over this many samples: fewer
/// would make the limits waver, and then light senders would be refused too.
inline constexpr auto queue_sampled_every = 100ms;
inline constexpr size_t queue_samples = 64;

/// A shard is also behind if its queue has doubled in this time, and is not through with what it
/// had before. Waiting for the full delay would admit several seconds of a flood.
inline constexpr auto queue_growth_window = 300ms;

/// A shard that was behind keeps its limit for this long, because refused clients come back.
inline constexpr auto queue_limit_kept = 3s;

/// Once a readable socket waits this long, an I/O thread that also runs all actors reads after each
/// of their turns. Admission control sees only the requests that have been read.
inline constexpr auto sockets_may_wait = 100ms;

/// A refused connection pauses for a random time in this range.
inline constexpr auto overload_pause_min = 1000ms;
inline constexpr auto overload_pause_max = 2000ms;

/// Refusals cost CPU time too. So connections with many requests pause longer,
/// up to this time, while the node refuses more than this many requests for each that it answers.
inline constexpr auto longest_overload_pause = 30s;
inline constexpr double refusals_per_answer = 0.25;

/// Tenants are hashed into this many counters. Two that share one are treated as one.
inline constexpr size_t tenant_counters = 1024;

/// While a shard is behind, a device is not sent a message again before this time. Its
/// acknowledgement is probably waiting in the queue.
inline constexpr auto resend_after_when_behind = 30s;

/// Overload is logged at most this often, and has ended after this time without a refusal.
inline constexpr auto overload_logged_every = 10s;

} // namespace parley::limits
