#pragma once

#include "persistence/raft/guards.hpp"
#include "schema/limits/raft.hpp"
#include "schema/peer/raft_message.hpp"

#include <chrono>
#include <functional>

namespace parley::raft {

/// Steady time; only differences count.
using moment = std::chrono::milliseconds;

/// What one replica is made with. schema/limits.hpp explains the numbers.
struct group_options {
  node_id self;

  /// The first members of the group, the same on all of them. A replica that joins later
  /// has none and waits for the leader.
  configuration founders;

  moment election = limits::raft_election;
  moment heartbeat = limits::raft_heartbeat;
  moment keep_log_for = limits::raft_keep_log_for;
  unsigned snapshot_threshold = limits::raft_snapshot_threshold;
  unsigned snapshot_trailing = limits::raft_snapshot_trailing;
  size_t proposals = limits::raft_entries_in_flight;
  size_t log_bytes = limits::raft_log_bytes;
  size_t tail_bytes = limits::raft_tail_bytes;
  size_t append_bytes = limits::raft_append_bytes;
  size_t window_bytes = limits::raft_window_bytes;
  size_t voters_min = limits::raft_voters_min;

  /// Moves elections, so that replicas do not call them together: must differ
  /// between replicas and between starts.
  uint64_t seed = 0;

  /// Asked before an offer to copy the rows is taken. The leader repeats its offers.
  std::function<bool()> may_copy = [] { return true; };

  /// While this returns false, the replica votes but calls no election.
  std::function<bool()> may_campaign = [] { return true; };

  raft::guards guards = {};
};

} // namespace parley::raft
