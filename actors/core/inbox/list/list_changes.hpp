#pragma once

#include "actors/core/inbox/list/list_selection.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// The changes of a user's list since a cursor (docs/decisions/0076-changes-of-a-list.md).
/// Nothing is logged when a conversation changes: a request compares each active entry with its
/// stamp, and gives the next version of the list to each that differs. The index has the resting
/// ones by version.
class list_changes {
public:
  /// All heads and counts must be known, except in absent shards, whose conversations are stamped
  /// when they return. The `stamps` must be durable before a cursor leaves.
  list_changes(inbox_state& state, std::string_view cursor, uint64_t tenant, effect& stamps);

  /// Returns false if there was no cursor, or one that is too old.
  bool are_known() const noexcept {
    return are_known_;
  }

  /// Messages that were revised after this version of the list are news.
  uint64_t since() const noexcept {
    return since_;
  }

  /// Selects up to `limit` changed conversations, in the order of their versions. To be called
  /// right after construction. The object must live until `then` is called.
  void select(inbox_state& state, list_store& store, size_t limit,
              const std::function<void(const list_rows&)>& then);

  /// Adds to a page what it says about changes, and returns the cursor behind its rows.
  std::string complete(wire::conversations_page& page) const;

private:
  void read_index(inbox_state& state, list_store& store, uint64_t from, size_t wanted,
                  const std::function<void()>& then);

  uint64_t tenant_;
  bool had_cursor_;
  bool are_known_ = false;
  uint64_t origin_ = 0; ///< It is 0 if no cursor can be given.
  uint64_t since_ = 0;
  uint64_t newest_ = 0;
  uint64_t after_ = 0;
  std::vector<conversation_id> active_;
  list_rows rows_ = std::make_shared<std::vector<list_row>>();
  std::vector<uint64_t> versions_; ///< Of the rows, and of the first change behind them.
  std::vector<conversation_id> removed_;
};

bool is_list_cursor(std::string_view x);

/// Gives a conversation the next version of the list if it has changed, and returns true then.
bool update_stamp(record::list_log& log, list_entry& x);

/// Returns how many revisions of the conversation a cursor of this version has seen at least.
uint64_t revisions_seen(const record::stamp& x, uint64_t version);

/// Returns true if a device may hold a cursor.
bool has_cursors(const inbox_state& state);

/// Makes the active conversations of these shards count as changed for every cursor, because an
/// answer may have shown them out of date, or in the wrong place.
void note_stale_rows(inbox_state& state, shard_mask shards, effect& rows);

/// Notes for later cursors that a conversation was taken out of the list.
void note_removal(inbox_state& state, conversation_id id, effect& rows);

} // namespace parley::core
