#include "persistence/backup/cluster/shard_layout.hpp"

#include "persistence/objects/timekeeper.hpp"
#include "schema/limits/backups.hpp"

#include <cstdlib>
#include <utility>

namespace parley {

shard_layouts::attempt shard_layouts::begin(const std::string& place,
                                            const changed_keys::snapshot& snapshot, time_us now) {
  std::lock_guard lock{mutex_};
  auto is_same_place = std::exchange(place_, place) == place;
  ++last_.number;
  for (size_t i = 0; i < shard_count; ++i) {
    auto& x = last_.shards[i];
    x.changed.push_back(snapshot.keys[i]);
    size_t keys = 0;
    for (auto& some : x.changed)
      keys += some ? some->size() + 1 : limits::backup_tracked_keys + 1;
    if (!is_same_place || !x.layout || keys > limits::backup_tracked_keys
        || std::abs(now - read_at_[i]) >= in_us(limits::backup_reads_all_every)) {
      x = {};
      read_at_[i] = now;
    }
  }
  return last_;
}

void shard_layouts::keep(uint64_t attempt, shard_id shard, shard_layout layout) {
  auto kept = std::make_shared<const shard_layout>(std::move(layout));
  std::lock_guard lock{mutex_};
  if (attempt == last_.number)
    last_.shards[shard.value] = {std::move(kept)};
}

} // namespace parley
