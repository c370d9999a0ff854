#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/list/list_row.hpp"

#include <functional>
#include <optional>

namespace parley::core {

struct page_options {
  bool data = false;
  bool previews = false;
  std::optional<uint64_t> revised_since{}; ///< A version of the list.
};

/// Reads what the rows of a page show of their rooms. `then` gets as many as fit into a page, or
/// null if they could not be read. The page is valid only during that call. Rows of absent shards
/// have only what the inbox knows.
void read_page(inbox_state& state, inbox_io& io, list_rows rows, page_options options,
               std::function<void(wire::conversations_page*)> then);

} // namespace parley::core
