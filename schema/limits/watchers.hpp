#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// Public channels and live events: watchers, viewer tokens, and the search for members.

namespace parley::limits {

using namespace std::chrono_literals;

/// Rooms that one connection watches, and that one viewer token names.
inline constexpr size_t watched_rooms = 16;

/// An I/O thread renews its lease of a watched room this often. The room forgets a thread that has
/// missed three renewals.
inline constexpr auto watch_lease_every = 5s;
inline constexpr auto watch_lease_for = 4 * watch_lease_every;

/// Viewer counts are reported and published at most this often.
inline constexpr auto viewer_count_every = 2s;

/// A room collects records for its watchers for so long per viewer, up to the second limit. Most of
/// the cost of a delivery is the write to the socket, which a batch shares.
inline constexpr auto watch_batch_per_viewer = 40us;
inline constexpr auto watch_batch_longest = 400ms;

/// Records that wait for the next batch. Watchers get a gap in the place of older ones.
inline constexpr size_t watch_queue_bytes = 256 << 10;

/// A slow connection keeps so many of the newest batches of a watch.
inline constexpr size_t watch_batches_held = 16;

/// A room remembers the profiles of senders and members for so long.
inline constexpr auto room_profiles_for = 60s;

/// Accounts that a search for members reads at once.
inline constexpr size_t members_searched_at_once = 1024;

/// A page of a directory's open rooms, unless the request names a limit.
inline constexpr size_t browsed_rooms = 50;

/// Members that such a page counts in a room whose row has no count yet.
inline constexpr size_t members_counted_for_browsing = 1000;

/// A member's row keeps so many of the newest unread mentions in thread-only replies.
inline constexpr size_t thread_mentions = 64;

/// In a room in which only mentions notify, so many followers of a thread are notified, too.
inline constexpr size_t notified_followers = 1000;

} // namespace parley::limits
