#pragma once

#include <chrono>
#include <cstddef>

// The limits of connections and threads.

namespace parley::limits {

using namespace std::chrono_literals;

/// Then it is looked at again after this, and later as often as all sessions are.
inline constexpr auto unread_looked_at_after = 100ms;

/// A connection that broke the protocol is heard for so long still: if it were closed with bytes
/// unread, the client would not be told why.
inline constexpr auto farewell_heard_for = 1s;

/// New connections that are heard, and connections that the other side has ended, ended here
/// too, by one I/O thread in so long: while others speak, and when nobody has for a while. So
/// a storm of logins leaves them most of the thread.
inline constexpr auto connections_change_every = 1ms;
inline constexpr size_t connections_changed_beside = 2;
inline constexpr size_t connections_changed = 16;
inline constexpr auto quiet_after = 100ms;

/// Connections whose bytes wait for the end of a round of the loop: few enough for
/// their buffers to be in a cache still when the kernel copies them, and to be the
/// next ones' memory.
inline constexpr size_t connections_flushed = 32;

/// Sockets that one system call reads or writes with io_uring.
inline constexpr size_t sockets_per_batch = 32;
/// The sockets of one such read share a buffer of this size.
inline constexpr size_t batch_read_bytes = 256 << 10;

/// A thread runs actors for so long before it wakes other threads and looks at its sockets.
inline constexpr auto scheduler_turn = 1ms;
/// So much of each turn belongs to the slow lane, if actors wait there.
inline constexpr auto slow_lane_share = 200us;
/// A room that tells so many members of one shard at once tells a crowd, and goes into the slow
/// lane with them. That is a room of about 250 members online.
inline constexpr size_t crowd_per_shard = 4;
/// A round of the loop writes to so many connections that have output of the slow lane. That
/// output waits at most so long for the rest of the lane.
inline constexpr size_t slow_writes = 32;
inline constexpr auto slow_output_waits = 200ms;
/// It waits up to so long while more requests come than the loop can read.
inline constexpr auto slow_output_waits_under_load = 1s;
/// A connection with so many bytes of such output is written to at once.
inline constexpr size_t slow_output_bytes = 32 << 10;

/// Messages that an actor handles before the next actor runs.
inline constexpr size_t scheduler_messages = 64;

/// Loaded into the cache before an actor runs: the parts of an inbox that a message needs.
inline constexpr size_t actor_prefetch_bytes = 3456;
/// Loaded before a session is handed a parcel: the size of its state.
inline constexpr size_t session_prefetch_bytes = 704;

/// After a round that has read so many sockets, more are likely to wait. CAF takes 64 at once.
inline constexpr size_t busy_round_reads = 32;

/// A loop without a core for a worker takes up to so many turns before it reads again.
inline constexpr size_t turns_between_reads = 10;

/// Parcels for which the outgoing router's vector keeps memory from burst to burst.
inline constexpr size_t mailbag_kept = 4096;

/// Connections of one node; each also costs the kernel some 10 KB.
inline constexpr size_t connections = 100'000;

/// Of them from one address, unless the operator says otherwise: the users behind one
/// router of a provider or a company.
inline constexpr size_t connections_per_address = 1000;

/// Threads that serve clients. Their index is four bits of every session's id.
inline constexpr size_t io_threads = 16;

/// File descriptors that each of them needs besides its connections.
inline constexpr size_t io_thread_files = 12;

/// Threads that read the store: one for every two cores, at least two, and at most this many.
inline constexpr size_t history_readers = 16;

/// Addresses, and users, whose rates are remembered before those that count no more
/// are looked for: some 100 bytes each.
inline constexpr size_t visitors_remembered = 4096;
inline constexpr size_t users_remembered = 4096;

/// Requests a second that one user may send to one node, unless the operator says
/// otherwise: many times what people do, and little of what a node can. For a while
/// it may be more: a client that comes back has much to ask.
inline constexpr unsigned user_requests = 1000;
inline constexpr unsigned user_burst_seconds = 4;

/// Every so often a share of the sessions looks after its timers ...
inline constexpr auto session_tick = 500ms;

/// ... so that each of them does every five seconds.
inline constexpr size_t session_tick_shares = 10;

/// Logins by token of one I/O thread that are on their way at a time; each costs a worker
/// some 0.1 ms, and more do not become faster. Beyond that, each shard may have one.
inline constexpr size_t logins_at_once = 8;

/// A node that was full is offered to clients again once this percentage of its connections is
/// free. Each change makes the other nodes send a `welcome` to all their clients.
inline constexpr size_t reopen_at_free_percent = 5;

} // namespace parley::limits
