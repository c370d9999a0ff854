#pragma once

#include "actors/core/inbox/inbox_state.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// The changes of a user's list since a cursor (docs/decisions/0076-changes-of-a-list.md).
/// Nothing is logged when a conversation changes: a request compares each entry with its stamp, and
/// gives the next version of the list to each that differs.
class list_changes {
public:
  /// All heads and counts must be known. The `stamps` must be durable before a cursor leaves.
  list_changes(inbox_state& state, std::string_view cursor, effect& stamps);

  /// Returns false if there was no cursor, or one that is too old.
  bool are_known() const noexcept {
    return are_known_;
  }

  /// Returns the conversations for a page, in the order of their versions.
  std::vector<conversation_id> first(size_t limit) const;

  /// Adds to a page what it says about changes, and returns the cursor behind its rows.
  std::string complete(wire::conversations_page& page) const;

private:
  struct change {
    conversation_id conversation;
    uint64_t version = 0;
    bool revised = false;
  };

  bool had_cursor_;
  bool are_known_ = false;
  uint64_t origin_ = 0; ///< It is 0 if no cursor can be given.
  uint64_t since_ = 0;
  uint64_t newest_ = 0;
  std::vector<change> changes_;
  std::vector<conversation_id> removed_;
};

bool is_list_cursor(std::string_view x);

/// Notes for later cursors that a conversation was taken out of the list.
void note_removal(inbox_state& state, conversation_id id, effect& rows);

} // namespace parley::core
