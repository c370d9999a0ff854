#pragma once

#include <chrono>
#include <cstddef>

// The limits of attachments, threads, pins and timers.

namespace parley::limits {

using namespace std::chrono_literals;

/// Files beside a text. With their previews and the longest text they stay below page_bytes.
inline constexpr size_t attachments_per_message = 10;

/// A thumbnail, which clients load unasked, and the loudness curve of a voice note.
inline constexpr size_t thumbnail_bytes = 256 << 10;
inline constexpr size_t waveform_bytes = 64;

/// Replies in one thread. A page of a thread reads the index of all of them.
inline constexpr size_t replies_per_thread = 10'000;

/// Threads on a page, and the unread replies that are counted in each.
inline constexpr size_t threads_per_page = 50;
inline constexpr size_t unread_replies_counted = 100;

/// Replies that are counted for a reader who may not see all of a thread, such as a former member.
inline constexpr size_t replies_counted_in_view = 256;

/// Messages on a page of a thread. Each is read by itself.
inline constexpr size_t selected_per_page = 64;

/// Pinned messages of a room. Its row has their seqs, and is written with each change.
inline constexpr size_t pins_per_room = 50;

/// The pause between two mentions of all members in a room, unless the first one was recalled.
inline constexpr auto mention_all_every = 60s;

/// The shortest and the longest time after which messages disappear.
inline constexpr auto disappearing_min = 10s;
inline constexpr auto disappearing_max = 365 * 24h;

/// Tasks that a room does between requests, and its pause once none is due. Requests wait while it
/// reads their rows, so the pause lets tasks gather.
inline constexpr size_t tasks_at_once = 64;
inline constexpr auto tasks_pause = 250ms;

/// Rooms and inboxes that a shard wakes in a second for their timers.
inline constexpr size_t timer_wakes_per_second = 256;

/// How often the time of a pending timer is compared with the clock, which may have been set.
inline constexpr auto timer_looked_at_every = 60s;

} // namespace parley::limits
