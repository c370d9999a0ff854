#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of links between nodes, and the cluster map.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes that a node sends another without hearing that they arrived: CAF's
/// network layer would queue without end. What is more is lost like on a broken
/// link. Two full bursts of Raft and a crowd's worth of pushes fit.
inline constexpr size_t peer_window_bytes = 32 << 20;

/// Bytes that may wait on one connection to a node that does not read, over all links that were
/// begun on it: one window that was given up, and the next.
inline constexpr size_t peer_unread_bytes = 64 << 20;

/// Bytes of one frame between nodes beyond which the next one begins.
inline constexpr size_t peer_frame_bytes = 1 << 20;

/// A node that confirmed nothing for so long while something was on its way is
/// taken for gone; Raft would have elected others by then.
inline constexpr auto peer_silence = 2s;

/// Changes of the cluster map that wait for their turn. A newcomer repeats its request until it
/// sees the result.
inline constexpr size_t map_changes_waiting = 64;

/// Numbers that nodes take by themselves begin here, out of the way of those that people give.
inline constexpr uint64_t first_replacement = 1001;

/// A node that was removed is still talked to for so long, to hear of it.
inline constexpr auto farewell = 10s;

/// Rows that were asked of a node that does not lead their shard are asked for
/// again after this: about when an election may be over. What has not come
/// after the second time is given up.
inline constexpr auto fetch_again_after = 100ms;
inline constexpr auto fetch_within = 2s;

/// A read of several shards asks each node once. Shards are asked one by one if that has not
/// succeeded in this time, or if a node's rows are larger than this.
inline constexpr auto node_read_within = 500ms;
inline constexpr size_t node_read_bytes = 1 << 20;

/// The fetcher reads rows that are in memory by itself, on a thread that Raft needs too. It leaves
/// a load to `history` if that has more queries or bytes, or if a query skips more deleted rows.
inline constexpr size_t cached_read_queries = 128;
inline constexpr size_t cached_read_bytes = 16 << 10;
inline constexpr size_t cached_read_skips = 64;

/// Clients that were refused at the handshake of TLS are logged at most this
/// often, with their number.
inline constexpr auto log_refused_every = 1s;

/// Nodes that were refused and are remembered, so that each is logged once and
/// no stranger fills the log with numbers.
inline constexpr size_t refused_remembered = 64;

/// A node that did not listen is spoken to again after this: it may have heard
/// meanwhile that this one is in the cluster.
inline constexpr auto refused_again_after = 500ms;

/// Pause between attempts to connect to another node.
inline constexpr auto peer_retry = 200ms;

/// How long an attempt waits for the other host, and then for the first words of its node: a
/// host that is back is found within 5 s, whatever the attempt before it met.
inline constexpr auto peer_connects_within = 1s;
inline constexpr auto peer_speaks_within = 3s;

/// The kernel asks the host of a quiet connection between nodes this often whether it is there,
/// and ends a connection after so long without an answer.
inline constexpr auto peer_asked_after = 1s;
inline constexpr auto peer_given_up_after = 4s;

/// How long a starting node waits for its own host name to lead to its machine. Kubernetes' DNS
/// may give no address, or that of the pod before, for 30 s.
inline constexpr auto own_name_within = 120s;

/// A link is relayed once its direct path has been down for so long while another node offers a
/// route. When a node dies, the others' reports agree on that sooner.
inline constexpr auto relay_after = 1s;

/// A relayed link probes its direct path this often, and returns to it once it has worked for so
/// long.
inline constexpr auto probe_every = 500ms;
inline constexpr auto direct_again_after = 5s;

/// Two clocks agree if they differ by no more than this.
inline constexpr auto clock_tolerance = 60s;

/// After its start a node leads nothing until a majority's clocks agree, or for this long. A host
/// that is up is found in that time.
inline constexpr auto clocks_compared_within = 5s;

/// A node that has been unable to serve for so long sends its clients away, and then repeats that.
inline constexpr auto move_clients_after = 5s;
inline constexpr auto move_clients_every = 30s;

/// A node that has just started waits this long for all shards to have leaders. Then some will do.
inline constexpr auto ready_with_some_after = 10s;

/// A shard without a leader is logged as down after this. An election takes less, also between
/// distant zones.
inline constexpr auto shard_down_after = 10s;

/// Shards that a node copies at a time: one is read while the other one is written.
inline constexpr unsigned copies_at_once = 2;

/// Bytes of rows in one page of a shard that is copied, and pages that may wait for the disk
/// while the next one is fetched.
inline constexpr size_t copy_page_bytes = 128 << 10;
inline constexpr size_t copy_pages_unwritten = 4;

/// A page that did not come is asked for again after this, so many times; then another node is
/// asked for the whole. A copy that has begun waits for a connected node as long as copy_keep.
inline constexpr auto copy_again_after = 1s;
inline constexpr unsigned copy_tries = 3;

/// A moment of a shard that nobody asked for is let go after this: it keeps old
/// rows from being compacted.
inline constexpr auto copy_keep = 30s;

/// How often the leader of a group looks whether it has the right members, and
/// tells all nodes that it leads.
inline constexpr auto raft_steer_every = 500ms;
inline constexpr auto raft_announce_every = 1s;

/// What a leader said of itself, to a node without a replica, is forgotten
/// after this.
inline constexpr auto raft_forget_after = 3s;

/// In a new cluster, only a group's preferred leader calls an election, until no founder has
/// connected for the first time for this long. So founders that start together need no handover.
inline constexpr auto raft_first_election_within = 5s;

/// A leader that shall not lead hands over after this, and up to the spread
/// later, at random, so that not all do at once.
inline constexpr auto raft_prefer_after = 5s;
inline constexpr auto raft_prefer_spread = 10s;

/// After a handover whose election has failed, the next one waits this long. A node with a slow
/// disk can lose every election, and each one interrupts the shard.
inline constexpr auto raft_prefer_again_after = 1min;

} // namespace parley::limits
