#include "tools/parleyctl/rescue/rescue_plan.hpp"

#include "persistence/backup/restored_state.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/text/utc.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/rescue/old_nodes.hpp"
#include "tools/parleyctl/rescue/typed_rows.hpp"

#include <algorithm>

namespace parley::ctl::rescue {

namespace {

time_us newest_of_replica(const survivor& disk, shard_id shard, const replica_state& state) {
  auto result = newest_in(*disk.rows, shard);
  for (auto& [index, change] : state.unapplied)
    for (auto& x : change.rows)
      if (keys::is_of_messages(x.key))
        each_message(x.key, x.value, [&](auto& y) { result = std::max(result, y.time); });
  return result;
}

std::string source_of(const shard_plan& x) {
  if (x.from_target)
    return "target";
  return x.replica != nullptr ? x.replica->directory.string() : "nowhere";
}

/// Returns an empty text if the disk knows no schedule.
std::string scheduled_target_of(const survivor& disk, shard_id shard) {
  std::optional<std::string> row;
  must(read_row(*disk.rows, keys::settings(shard), row));
  for (auto state = disk.replica_of(shard).value_or(replica_state{});
       auto& [index, change] : state.unapplied)
    for (auto& x : change.rows)
      if (x.key == keys::settings(shard))
        row = x.value.bytes();
  auto settings = row ? decode_settings(*row) : nullptr;
  return settings ? settings->operations.schedule.target : "";
}

} // namespace

rescue_plan::rescue_plan(std::span<const survivor> survivors, const stored_backup* backup)
    : survivors(survivors), backup(backup) {
  auto& latest = *std::ranges::max_element(survivors, {}, [](auto& x) { return x.map.epoch; });
  map = latest.map;
  origin = latest.origin;
  origin.time = origin.until = std::max(wall_clock(), origin.incarnation.restored_from + 1);
  check_sources();
  std::string unused_target;
  for (uint8_t i = 0; i < shard_count; ++i) {
    shards[i] = choose({i});
    if (backup == nullptr && unused_target.empty() && shards[i].replica != nullptr)
      unused_target = scheduled_target_of(*shards[i].replica, {i});
  }
  if (!unused_target.empty())
    warnings.push_back(
      "the backups in " + unused_target
      + " may be newer; without --target they are not used, and the new cluster has no schedule");
}

void rescue_plan::check_sources() {
  auto& own = origin.incarnation;
  if (own.copy)
    throw command_failed{failed, "this cluster is a copy, which never takes over: restore it anew"};
  for (auto& x : survivors) {
    if (x.origin.deployment != origin.deployment || x.origin.incarnation.id != own.id)
      throw command_failed{failed,
                           x.directory.string()
                             + " belongs to another cluster or incarnation than the others"};
    origin.format = std::max(origin.format, x.origin.format);
  }
  if (backup == nullptr)
    return;
  auto& made = backup->manifest;
  auto name = backup->target->objects().target();
  if (made.deployment != origin.deployment)
    throw command_failed{failed, name + " has the backups of another cluster"};
  if (made.incarnation.id != own.id && made.incarnation.id != own.parent)
    throw command_failed{failed, name + " has a backup of "
                                   + name_of_incarnation(made.incarnation.id)
                                   + ", and these disks belong to " + name_of_incarnation(own.id)
                                   + ": if that deployment is lost too, restore its backup"};
  origin.format = std::max(origin.format, made.format);
}

shard_plan rescue_plan::choose(shard_id shard) {
  shard_plan result;
  std::optional<replica_state> best;
  for (auto& x : survivors) {
    try {
      auto found = x.replica_of(shard);
      if (!found || (best && !found->is_newer_than(*best)))
        continue;
      result = {&x, found->last, 0, newest_of_replica(x, shard, *found)};
      best = std::move(found);
    } catch (const command_failed& wrong) {
      warnings.push_back("shard " + std::to_string(shard.value) + " of " + x.directory.string()
                         + " cannot be read: " + wrong.what());
    }
  }
  if (backup == nullptr)
    return result;
  if (backup->manifest.incarnation.id == origin.incarnation.id)
    result.target_position = backup->manifest.shards[shard.value].position;
  result.from_target = !best || result.target_position > best->last;
  return result;
}

void rescue_plan::check_old_nodes(std::chrono::microseconds patience) {
  auto nodes = answering_nodes(map, patience);
  std::string names;
  for (auto x : nodes)
    names += (names.empty() ? "node " : ", node ") + std::to_string(x.value) + " at "
             + map.find(x)->at.host + ":" + std::to_string(map.find(x)->at.port);
  if (auto count = majorities_of(nodes, map); count != 0)
    throw command_failed{
      failed, "the old majority answers (" + names + "): "
                + (count == group_count
                     ? "replace lost nodes with parleyctl cluster replace"
                     : "some groups still work, so stop these nodes and give their directories")};
  if (!nodes.empty())
    warnings.push_back("old nodes answer, and may have newer data (" + names
                       + "): stop them, and give their directories");
  for (auto& x : survivors)
    nodes.insert(x.node);
  if (majorities_of(nodes, map) == group_count)
    warnings.emplace_back("the surviving nodes are a majority of every group: if they can start"
                          " under their old addresses, no rescue is needed");
}

size_t rescue_plan::missing_shards() const {
  return static_cast<size_t>(
    std::ranges::count_if(shards, [](auto& x) { return x.replica == nullptr && !x.from_target; }));
}

std::string rescue_plan::text() const {
  struct share {
    size_t shards = 0;
    time_us newest = 0;
  };
  std::map<std::string, share> shares;
  for (auto& x : shards) {
    auto& of = shares[x.from_target ? backup->target->objects().target() : source_of(x)];
    of = {of.shards + 1, x.from_target ? 0 : std::max(of.newest, x.newest)};
  }
  auto result = "The rescue replaces " + name_of_incarnation(origin.incarnation.id)
                + ", a cluster of " + std::to_string(map.nodes.size()) + " nodes. It takes\n";
  for (auto& [source, x] : shares)
    result += "  " + std::to_string(x.shards) + " of " + std::to_string(shard_count)
              + " shards from " + source
              + (x.newest == 0 ? "" : ", with messages up to " + in_utc(x.newest)) + "\n";
  if (backup != nullptr && backup->manifest.incarnation.id == origin.incarnation.id)
    result += "Changes after " + in_utc(backup->manifest.time)
              + " may be lost, if only the lost nodes had them.\n";
  else
    result += "Changes that only the lost nodes had are lost. No target limits their age.\n";
  if (missing_shards() != 0)
    result += "All users and conversations of the shards from nowhere are lost.\n";
  for (auto& x : warnings)
    result += "Warning: " + x + ".\n";
  return result;
}

nlohmann::json rescue_plan::json() const {
  nlohmann::json result{{"warnings", warnings}};
  if (backup != nullptr)
    result["target_time"] = backup->manifest.time;
  for (auto& x : shards)
    result["shards"].push_back({{"source", source_of(x)},
                                {"replica_position", x.replica_position},
                                {"replica_newest", x.newest},
                                {"target_position", x.target_position}});
  return result;
}

} // namespace parley::ctl::rescue
