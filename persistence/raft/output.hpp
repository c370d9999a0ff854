#pragma once

#include "schema/peer/raft_message.hpp"

#include <optional>
#include <string>
#include <variant>
#include <vector>

// What a replica of a Raft group asks of its host.

namespace parley::raft {

// -- what must be written -------------------------------------------------------------

/// `entries` become first, first + 1, ...; whatever was there is replaced.
struct append_log {
  index_t first = 0;
  std::vector<frame> entries; ///< Each a log_entry.
};

/// Entries first to last are gone.
struct truncate_log {
  index_t first = 0;
  index_t last = 0;
};

struct save_state {
  hard_state state;
};

/// The mark replaces the one before, and entries first to last are gone; none
/// if first > last.
struct save_snapshot {
  snapshot_mark mark;
  index_t first = 0;
  index_t last = 0;
};

/// One thing for the journal: all of it or nothing. Numbers rise by one.
struct write {
  uint64_t number = 0;
  std::variant<append_log, truncate_log, save_state, save_snapshot> what;
};

// -- what else comes out ---------------------------------------------------------------

/// A message, encoded, for another replica of the group. May be lost, but not
/// overtake another one to the same node.
struct letter {
  node_id to;
  frame bytes;
};

/// An entry that every replica will apply at this place.
struct committed_entry {
  index_t index = 0;
  term_t term = 0;
  frame data; ///< As it was proposed.
};

/// A proposal is in the log for good at `index`; or, if that is 0, leadership
/// was lost and nobody knows.
struct proposal_end {
  uint64_t token = 0;
  index_t index = 0;
};

/// The state after `index` may be read, and contains all that was acknowledged
/// by anybody before the question; or, if it is 0, this is not the place.
struct read_end {
  uint64_t token = 0;
  index_t index = 0;
};

struct change_end {
  uint64_t token = 0;
  bool done = false; ///< If not: refused, or leadership was lost and nobody knows.
};

/// The rows of the shard are too old to be brought up to date by entries: fetch
/// them from `from`, or from anybody who has applied `mark.last_index`.
struct install {
  snapshot_mark mark;
  node_id from;
};

enum class role_kind : uint8_t {
  unknown,  ///< No leader is known, or this one does not serve yet.
  follower, ///< Of `leader`.
  leader,   ///< And its barrier is applied: it may serve under `term`.
};

struct role {
  role_kind kind = role_kind::unknown;
  node_id leader;
  term_t term = 0; ///< The epoch of a leader's rooms and inboxes.

  friend bool operator==(role, role) = default;
};

/// What happened. The host hands `committed` to its journal, to be written
/// behind, and `writes`, to be durable, each in order and in one queue with those
/// of before; the rest may go at once. If `fatal` says why, the process must end:
/// nothing comes any more. After `reload` neither, but all is written: load the
/// rows and make another group with them.
struct output {
  std::vector<committed_entry> committed;
  std::vector<write> writes;
  std::vector<letter> letters;
  std::vector<proposal_end> proposals;
  std::vector<read_end> reads;
  std::vector<change_end> changes;
  std::optional<raft::install> install;
  std::optional<raft::role> role; ///< If it changed.
  bool reload = false;
  std::string fatal;
};

} // namespace parley::raft
