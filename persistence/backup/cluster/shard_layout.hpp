#pragma once

#include "persistence/backup/changed_keys.hpp"

#include <string>
#include <vector>

namespace parley {

/// How the last backup of this node has cut a shard into pieces.
struct shard_layout {
  struct piece {
    key from;               ///< It covers the keys up to the next piece.
    std::string name;       ///< In the target.
    uint64_t bytes = 0;     ///< Of the object.
    uint64_t row_bytes = 0; ///< Of its rows.
  };

  std::vector<piece> pieces{};
  key_set stale{}; ///< The keys whose rows the pieces lack, or have in an older version.
};

/// What an upload may build on.
struct shard_history {
  std::shared_ptr<const shard_layout> layout{};          ///< Null: all rows must be read.
  std::vector<std::shared_ptr<const key_set>> changed{}; ///< Since the snapshot of `layout`.
};

/// Keeps the layouts of a node's shards from one backup to the next. Any thread may use it.
class shard_layouts {
public:
  struct attempt {
    uint64_t number = 0;
    std::array<shard_history, shard_count> shards{};
  };

  /// Call it with each snapshot, in their order. `place` names the target and its key.
  attempt begin(const std::string& place, const changed_keys::snapshot& snapshot, time_us now);

  /// Keeps the layout of a shard that was uploaded, unless a later attempt has begun.
  void keep(uint64_t attempt, shard_id shard, shard_layout layout);

private:
  std::mutex mutex_;
  std::string place_;
  std::array<time_us, shard_count> read_at_{}; ///< When a backup last had to read all rows.
  attempt last_;
};

} // namespace parley
