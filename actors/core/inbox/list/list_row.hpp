#pragma once

#include "actors/core/inbox/list/conversation_list.hpp"

#include <memory>
#include <vector>

namespace parley::core {

/// A copy of a conversation that was selected for a page.
struct list_row {
  conversation_id id;
  list_entry entry;
  bool resting = false;
  uint64_t version = 0; ///< Among changes: that of its change.
  frame preview{};
};

using list_rows = std::shared_ptr<std::vector<list_row>>;

} // namespace parley::core
