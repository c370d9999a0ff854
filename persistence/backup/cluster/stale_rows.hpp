#pragma once

#include "persistence/store.hpp"

#include <map>

// A piece of a backup is reused while deltas replace some of its rows. These rules decide which old
// rows may stay in it. They err on the side of replacing the piece.

namespace parley {

/// Returns true if the row `before` has no content that `after` lacks. `after` is empty if the row
/// was deleted.
bool may_stay_stale(const key& at, std::string_view before, std::string_view after);

/// The expired messages of one shard. Compactions drop their rows without a write, so backups leave
/// them out.
class expired_rows {
public:
  status load(const row_view& rows, shard_id shard);

  bool contains(std::string_view at, std::string_view value) const;

private:
  std::map<conversation_id, seq_t> reclaimed_;
};

} // namespace parley
