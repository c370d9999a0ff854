#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/list/list_row.hpp"

#include <functional>

namespace parley::core {

/// Finds for each row the last message that the user can see, by scanning backwards from its head.
/// Messages never reappear, so each entry remembers which records need no second scan. `then` gets
/// false if rows could not be read. Rows of absent shards may get no preview.
void find_previews(inbox_state& state, inbox_io& io, const list_rows& rows,
                   std::function<void(bool)> then);

} // namespace parley::core
