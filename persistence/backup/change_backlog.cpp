#include "persistence/backup/change_backlog.hpp"

#include "schema/record.hpp"
#include "schema/rows/effect_codec.hpp"

#include <algorithm>
#include <utility>

namespace parley {

namespace {

size_t memory_of(const kept_change& x) {
  return 2 * sizeof x + x.entry.size_bytes() + x.files.size() * sizeof(new_file);
}

/// The row of a file is written again for each message that names it, so only its first write
/// counts.
std::vector<new_file> new_files_in(std::span<const effect> batch, const row_view& disk) {
  static const auto sample = keys::kept_file({}, {});
  std::vector<new_file> result;
  for (auto& change : batch)
    for (auto& x : change.rows) {
      if (x.key.bytes()[1] != sample.bytes()[1] || x.value.empty())
        continue;
      auto kept = record::decode<record::kept_file>(x.value.bytes());
      std::optional<std::string> before;
      if (kept && (!read_row(disk, x.key, before).ok() || !before))
        result.push_back({{keys::group_of(x.key).value}, kept->file});
    }
  return result;
}

/// Takes the effects of one entry from the front of `batch`.
std::span<const effect> take_entry(std::span<const effect>& batch) {
  size_t count = 0;
  for (size_t bytes = 0; count < batch.size() && bytes < limits::raft_batch_bytes; ++count)
    bytes += batch[count].weight();
  return std::exchange(batch, batch.subspan(count)).first(count);
}

} // namespace

void change_backlog::raise_beat(uint64_t to) noexcept {
  for (auto now = beat_.load(); now < to && !beat_.compare_exchange_weak(now, to);)
    continue;
}

void change_backlog::add(group_id group, uint64_t position, const frame& entry, const effect& rows,
                         const row_view& disk) {
  if (group == map_group || !has_room())
    return skip_to(group, position);
  raise_beat(beat_of(entry)); // After a start the entry may come from the node's own log.
  push({group.value}, {position, entry, new_files_in({&rows, 1}, disk)});
}

void change_backlog::skip_to(group_id group, uint64_t position) {
  if (group == map_group)
    return;
  auto& x = shards_[group.value];
  std::lock_guard lock{x.mutex};
  if (position <= x.last)
    return;
  x.last = position;
  x.dropped = std::max(x.dropped, position);
}

status change_backlog::write(store& disk, std::span<const effect> batch, store::space from) {
  writing_at_ = 0; // The beat may rise while it is read.
  auto beat = writing_at_ = beat_.load();
  auto is_kept = has_room();
  auto files = is_kept ? new_files_in(batch, disk) : std::vector<new_file>{};
  auto done = disk.write(batch, from);
  if (done.ok() && is_kept)
    while (!batch.empty())
      push({0}, {++writes_, make_entry(take_entry(batch), beat), std::exchange(files, {})});
  else if (done.code != ec::storage_full) // Any other failure may have changed rows.
    skip_to({0}, ++writes_);
  writing_at_ = UINT64_MAX;
  return done;
}

void change_backlog::push(shard_id shard, kept_change x) {
  auto& to = shards_[shard.value];
  std::lock_guard lock{to.mutex};
  if (x.position <= to.last)
    return; // A copy of the shard was older than the rows that it replaced.
  bytes_ += memory_of(x);
  to.last = x.position;
  to.kept.push_back(std::move(x));
}

uint64_t change_backlog::last(shard_id shard) const {
  std::lock_guard lock{shards_[shard.value].mutex};
  return shards_[shard.value].last;
}

bool change_backlog::continues(shard_id shard, uint64_t position) const {
  auto& x = shards_[shard.value];
  std::lock_guard lock{x.mutex};
  return x.dropped <= position && position <= x.last;
}

std::optional<kept_change> change_backlog::next(shard_id shard, uint64_t position) const {
  auto& x = shards_[shard.value];
  std::lock_guard lock{x.mutex};
  auto at = std::ranges::upper_bound(x.kept, position, {}, &kept_change::position);
  if (position < x.dropped || at == x.kept.end())
    return std::nullopt;
  return *at;
}

void change_backlog::drop(shard_id shard, uint64_t position) {
  auto& x = shards_[shard.value];
  std::lock_guard lock{x.mutex};
  x.dropped = std::max(x.dropped, position);
}

void change_backlog::tidy() {
  for (auto& x : shards_)
    for (kept_change gone;; bytes_ -= memory_of(std::exchange(gone, {}))) {
      std::lock_guard lock{x.mutex};
      if (!keeps_)
        x.dropped = std::max(x.dropped, x.last);
      if (x.kept.empty() || x.kept.front().position > x.dropped)
        break;
      gone = std::move(x.kept.front());
      x.kept.pop_front();
    }
}

} // namespace parley
