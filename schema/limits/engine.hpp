#pragma once

#include <chrono>
#include <cstddef>

// The limits of appends, mail between actors, and clocks.

namespace parley::limits {

using namespace std::chrono_literals;

/// Requests that wait in one room, inbox, or shard for a load to finish.
inline constexpr size_t backlog = 8192;

/// The shortest time between two restarts of a room or inbox that keeps failing, as on a full disk.
inline constexpr auto restart_backoff = 50ms;

/// Bytes of one append: what a Raft entry and a batch should stay under.
inline constexpr size_t append_bytes = 128 << 10;

/// Bytes that the journal puts into one batch; what is more waits for the next.
inline constexpr size_t journal_batch_bytes = 4 << 20;

/// A journal that has taken up nothing for so long hangs, and the node ends: a disk that is
/// only slow would have gone on. Long before that, the node says that it should get no clients.
inline constexpr auto journal_slow_after = 10s;
inline constexpr auto journal_hangs_after = 60s;

/// A writer whose append was refused is remembered for so long at least: what it has sent
/// since must not be written.
inline constexpr auto refused_writers_kept = 10min;

/// Appends a room may have uncommitted; then it lets its mailbox grow a batch.
inline constexpr size_t appends_in_flight = 8;

/// Timers of rooms and inboxes ring at multiples of this: many share a tick.
inline constexpr std::chrono::microseconds timer_grain = 20ms;

/// What comes for a shard that nobody leads waits this long for an election.
inline constexpr auto leader_within = 3s;

/// A membership change is answered as pending after this.
inline constexpr auto pending_after = 2s;

/// The first message of a direct chat is acknowledged once both lists have the chat, or after this.
inline constexpr auto new_chat_wait = 5s;

/// First repeat of an outbox row that was not confirmed; doubles up to a minute.
inline constexpr auto outbox_repeat_after = 2s;
inline constexpr auto outbox_repeat_max = 60s;

/// A wall clock that leaps forward by so much or more is not believed before it has stood
/// so for a while, in which somebody may look at it: what it ends or deletes does not come
/// back. Less than that ends nothing that matters.
inline constexpr auto leap_least = 60s;
inline constexpr auto leap_stands = 1h;

/// What ends by the wall clock is looked at this often, for that may be set.
inline constexpr auto wall_looked_at_every = 1h;

/// Cursors that keep moving are written this often, each user's at a moment of their own, or after
/// so many messages. What is lost by a crash is delivered again.
inline constexpr auto cursor_write_after = 5s;
inline constexpr size_t cursor_write_every = 256;
/// After a quiet time of this length, so many changes of cursors are written at once, which needs
/// no timer: those of a message and of its acknowledgement.
inline constexpr auto cursor_quiet_after = 1s;
inline constexpr unsigned cursor_writes_at_once = 2;
/// Cursors wait so long for a sync or an entry of Raft's log that is made anyway.
inline constexpr auto lazy_append_waits = 1s;

/// On a single node, a read mark waits this long for a sync that another write needs anyway.
inline constexpr auto shared_sync_wait = 10ms;

/// A fact that was asked for and did not come is asked for again after this.
inline constexpr auto ask_again_after = 2s;

} // namespace parley::limits
