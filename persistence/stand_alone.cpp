#include "persistence/stand_alone.hpp"

#include "persistence/raft/rows.hpp"
#include "persistence/store.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/record.hpp"

#include <limits>
#include <utility>
#include <vector>

namespace parley {

namespace {

constexpr auto last_index = std::numeric_limits<raft::index_t>::max() - 1;

effect forget_cluster() {
  effect result;
  for (uint8_t i = 0; i < group_count; ++i) {
    result.cleared.push_back(keys::log_entries({i}, 0, last_index));
    for (auto& at :
         {keys::hard_state({i}), keys::snapshot({i}), keys::applied({i}), keys::replacing({i})})
      result.erase(at);
  }
  for (auto& at : {keys::identity(), keys::known_map(), keys::cluster_map(), keys::agreed_format()})
    result.erase(at);
  return result;
}

} // namespace

/// The node's own row has the key for requests if that was derived from the cluster key.
status read_known_cluster(const row_view& rows, std::optional<known_cluster>& out) {
  std::optional<std::string> identity;
  std::optional<std::string> map;
  std::optional<std::string> own;
  if (auto read = read_row(rows, keys::incarnation(), own); !read.ok())
    return read;
  if (auto read = read_row(rows, keys::identity(), identity); !read.ok())
    return read;
  if (auto read = read_row(rows, keys::known_map(), map); !read.ok())
    return read;
  auto known = identity ? record::decode<record::node_identity>(*identity) : std::nullopt;
  auto last = map ? decode_cluster_map(*map) : std::nullopt;
  if (!known || !last)
    return {};
  last->deployment = deployment_identity::of_cluster(*last, known->cluster);
  if (last->incarnation.request_key.empty() && own)
    last->incarnation.request_key = decode_incarnation(*own).value_or(incarnation{}).request_key;
  out = {known->node, *std::move(last)};
  return {};
}

status read_unapplied(const row_view& rows, group_id group, std::vector<effect>& out, bool& whole) {
  std::optional<std::string> replacing;
  if (auto read = read_row(rows, keys::replacing(group), replacing); !read.ok())
    return read;
  raft::persisted found;
  if (auto loaded = raft::load_group(rows, group, found); !loaded.ok())
    return loaded;
  whole = !replacing && (found.snapshot || !found.entries.empty());
  for (auto index = found.marked(); auto& entry : found.entries)
    if (++index > found.applied && entry.kind == raft::entry_kind::command) {
      auto change = raft::rows_of(group, {index, entry.term, entry.command()});
      if (!change)
        return {ec::storage_failed, "an entry of a Raft group is damaged"};
      out.push_back(*std::move(change));
    }
  return {};
}

status stand_alone(store& rows) {
  std::vector<effect> changes;
  size_t missing = 0;
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto whole = false;
    if (auto done = read_unapplied(rows, {i}, changes, whole); !done.ok())
      return done;
    missing += !whole;
  }
  if (missing != 0)
    return {ec::forbidden, "this node had only " + std::to_string(shard_count - missing) + " of "
                             + std::to_string(shard_count) + " shards"};
  changes.push_back(forget_cluster());
  std::optional<known_cluster> known;
  if (auto read = read_known_cluster(rows, known); !read.ok())
    return read;
  if (known) { // Its clients know it by the deployment.
    changes.back().put(keys::deployment(), frame{known->map.deployment});
    changes.back().put(keys::incarnation(), encode(known->map.incarnation));
  }
  return rows.write(changes, store::space::reserve);
}

} // namespace parley
