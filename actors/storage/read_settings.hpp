#pragma once

#include "actors/settings_board.hpp"
#include "persistence/store.hpp"
#include "schema/cluster_settings.hpp"

#include <optional>
#include <string>

namespace parley {

/// Gives the node the cluster's settings as a shard's rows have them. These rows must be current:
/// after a crash they may have an operator's key that was removed. Returns false if the read fails.
inline bool read_settings(const store& disk, shard_id shard, settings_board& to) {
  std::optional<std::string> row;
  if (!read_row(disk, keys::settings(shard), row).ok())
    return false;
  to.offer(row ? decode_settings(*row) : nullptr);
  return true;
}

} // namespace parley
