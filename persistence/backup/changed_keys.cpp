#include "persistence/backup/changed_keys.hpp"

#include "schema/limits/backups.hpp"

#include <utility>

namespace parley {

changed_keys::write_scope::write_scope(changed_keys* of, std::span<const effect> batch) : of_(of) {
  if (of_ == nullptr)
    return;
  std::lock_guard lock{of_->mutex_};
  of_->writing_ = batch;
}

changed_keys::write_scope::~write_scope() {
  if (of_ == nullptr)
    return;
  std::lock_guard lock{of_->mutex_};
  of_->add(std::exchange(of_->writing_, {}));
}

changed_keys::snapshot changed_keys::take(const store& disk, shard_set shards) {
  std::lock_guard lock{mutex_};
  add(writing_);
  snapshot result{disk.snapshot(), {}};
  for (size_t i = 0; i < shard_count; ++i)
    result.keys[i] = std::exchange(keys_[i], shards[i] ? std::make_shared<key_set>() : nullptr);
  is_tracking_ = shards.any();
  return result;
}

void changed_keys::add(std::span<const effect> batch) {
  if (!is_tracking_)
    return;
  auto range_of = [](const key& x) { return static_cast<uint8_t>(x.bytes()[0]); };
  for (auto& change : batch) {
    for (auto& range : change.cleared)
      for (size_t i = range_of(range.from); i < shard_count; ++i)
        if (keys::everything(shard_id{static_cast<uint8_t>(i)}).from < range.to)
          keys_[i].reset();
    for (auto& x : change.rows) {
      auto shard = range_of(x.key);
      if (shard >= shard_count || !keys_[shard])
        continue;
      keys_[shard]->insert(x.key);
      if (keys_[shard]->size() > limits::backup_tracked_keys)
        keys_[shard].reset();
    }
  }
}

} // namespace parley
