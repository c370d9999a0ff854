#include "tools/parleyctl/rescue/gathering.hpp"

#include "tools/parleyctl/console.hpp"

namespace parley::ctl::rescue {

namespace {

/// Any other error, such as a full disk or a store that does not answer, ends the rescue.
bool is_lost_or_damaged(const status& x) {
  return x.code == ec::unknown_file || x.code == ec::file_damaged || x.code == ec::bad_file;
}

} // namespace

void must_read_target(status x) {
  if (is_lost_or_damaged(x))
    x.text += " (give --before, or leave out --target)";
  must(x);
}

void gathering::take_replica(shard_id shard) const {
  auto& chosen = plan.shards[shard.value];
  if (chosen.from_target || chosen.replica == nullptr)
    return;
  auto replica = *chosen.replica->replica_of(shard);
  if (auto why = why_target_wins(shard, replica); !why.empty())
    return found.add(finding::unused_replica, "shard " + std::to_string(shard.value) + ": " + why);
  rows.erase(keys::everything(shard));
  each_row(*chosen.replica->rows, keys::everything(shard),
           [this](const key& at, const frame& value) { rows.set(at, value); });
  for (auto& [index, change] : replica.unapplied)
    rows.apply(change);
}

void gathering::take_target() const {
  auto take = [this](shard_id home, const file_ref& file, const part_reader& read) {
    auto replica = plan.shards[home.value].replica;
    if (replica != nullptr && counter_at(*replica->rows, keys::banned_file(home, file.id())) != 0)
      return status{};
    auto stored = store_file(home, file, read);
    return is_lost_or_damaged(stored) ? status{} : stored;
  };
  progress_line line{"target"};
  uint64_t so_far = 0;
  auto all = plan.backup->manifest.total(&shard_backup::bytes);
  auto show = [&](uint64_t bytes) {
    line.show(std::min(so_far += bytes, all), all);
    return status{};
  };
  frame unused;
  must_read_target(load_shards(*plan.backup, {shard_set{}.set(), rows.disk(), take, show}, unused));
}

std::string gathering::why_target_wins(shard_id shard, const replica_state& replica) const {
  auto& chosen = plan.shards[shard.value];
  if (plan.backup == nullptr || plan.backup->manifest.incarnation.id != plan.origin.incarnation.id)
    return {};
  if (chosen.target_position == 0) // Release 0.3.0 noted none.
    return newest_in(rows.disk(), shard) > chosen.newest ? "the target has later messages" : "";
  return replica.agrees_with(rows.disk(), chosen.target_position)
           ? ""
           : "a later leader has overruled the end of the replica's log";
}

bool gathering::take_file(shard_id shard, const file_ref& file) const {
  for (auto& x : plan.survivors) {
    auto stored = store_file(shard, file, x.parts_of(file));
    if (is_lost_or_damaged(stored))
      continue;
    must(stored);
    return true;
  }
  return false;
}

/// Reads nothing if the file is there already.
status gathering::store_file(shard_id shard, const file_ref& file, const part_reader& read) const {
  if (bucket != nullptr)
    return bucket->put_if_absent(shard, file, incarnation::undrawn, plan.origin.time, read);
  return files.has(file) ? status{} : write_to_disk(files, file, read);
}

} // namespace parley::ctl::rescue
