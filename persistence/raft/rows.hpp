#pragma once

#include "persistence/raft/output.hpp"
#include "schema/error.hpp"
#include "schema/rows/effect.hpp"

#include <optional>
#include <vector>

// Between a group and the rows of its shard. Raft's own rows lie outside the
// shard's range; see schema/keys.hpp.

namespace parley {

class row_view;
class store;

namespace raft {

/// An entry, and the row that its data points into.
struct stored_entry : log_entry {
  frame row;

  /// The data of a command. It shares the row's memory.
  frame command() const;
};

/// What a replica finds on its disk when it starts.
struct persisted {
  hard_state state;
  std::optional<snapshot_mark> snapshot;
  index_t first = 1;                 ///< Of the log on disk, or the next entry to come.
  std::vector<stored_entry> entries; ///< Those after the mark.
  index_t applied = 0;               ///< The last entry whose rows are there.

  index_t marked() const noexcept {
    return snapshot ? snapshot->last_index : 0;
  }
};

/// What a write changes on disk.
effect rows_of(group_id group, const write& x);

/// What a committed entry changes: its rows, and the note that it is applied.
/// Nothing if it is damaged; then the node must stop, for others apply it.
std::optional<effect> rows_of(group_id group, const committed_entry& x);

/// Founds a group with these voters, over whatever rows of the shard are there: it
/// begins with a mark, not with an entry, so that whoever joins is sent to
/// fetch them.
void found_over_rows(group_id group, const std::vector<node_id>& voters, effect& out);

/// What the disk has of a group, before the journal writes anything of it. An error's text is
/// one line for the operator.
status load_group(const row_view& from, group_id group, persisted& out);

/// One entry of the log. It is an error if it is missing.
status load_entry(const store& from, group_id group, index_t index, stored_entry& out);

/// Whether the entries before `index` are durable as rows and have left the log; or the disk has
/// nothing of the group. False if that cannot be read.
bool is_cut_before(const store& disk, group_id group, index_t index);

/// Whether the rows have all entries before `index`, and a crash would lose some.
bool waits_for_flush(const store& disk, group_id group, index_t index);

} // namespace raft

} // namespace parley
