#include "node/cluster.hpp"

#include "actors/cluster/controller.hpp"
#include "actors/cluster/fetcher.hpp"
#include "actors/cluster/replica.hpp"
#include "actors/core/cluster/membership.hpp"
#include "node/steady_time.hpp"
#include "persistence/raft/rows.hpp"
#include "schema/identity.hpp"
#include "schema/limits/raft.hpp"
#include "schema/record.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>

namespace parley {

namespace {

/// Beats for all groups and peers of a node, so that heartbeats to one node
/// travel in one frame. No shard begins before the node knows its incarnation.
caf::behavior ticker(caf::event_based_actor* self, directory_ptr dir) {
  self->send(self, tick{});
  return {
    [self, dir = std::move(dir)](tick) {
      self->delayed_send(self, limits::raft_tick, tick{});
      auto is_known = dir->incarnation.load() != nullptr;
      for (size_t i = 0; i < group_count; ++i)
        if (is_known || i == map_group.value)
          self->send(dir->replicas[i], tick{});
      for (auto& [node, x] : dir->peers.all())
        self->send(x, tick{});
    },
  };
}

/// Founds the groups over the rows that are here. A founder's backup may have more shards than its
/// own, and they are deleted.
void found_groups(const cluster_map& map, node_id self, effect& out) {
  for (uint8_t i = 0; i < group_count; ++i)
    if (group_id group{i}; map.wants(group, self))
      raft::found_over_rows(group, map.groups[i], out);
    else
      out.cleared.push_back(keys::everything(group));
}

/// The map carries what the first cluster key gave, so that it outlasts that key.
void pin_identity(cluster_map& map, const cluster_secrets& secrets, const incarnation& own) {
  map.deployment = deployment_identity::of_cluster(map, secrets.cluster);
  if (map.incarnation.request_key.empty())
    map.incarnation.request_key = own.request_key.empty() ? secrets.request_key : own.request_key;
}

} // namespace

status check_identity(const store& disk, const node_options& options,
                      const cluster_secrets& secrets, const incarnation& own, cluster_start& found,
                      effect& out) {
  auto refused = [&](const std::string& why) {
    return status{ec::forbidden, "data directory " + options.data_dir.string() + " " + why};
  };
  auto name = "node " + std::to_string(options.self.value);
  std::optional<std::string> row;
  if (auto read = read_row(disk, keys::identity(), row); !read.ok())
    return read;
  auto known = row ? record::decode<record::node_identity>(*row) : std::nullopt;
  if (row && !known)
    return refused("is damaged: no node identity");
  if (!options.clustered())
    return known ? refused("belongs to node " + std::to_string(known->node.value)
                           + " of a cluster; give --node and --cluster-key")
                 : status{};
  if (known && known->cluster != secrets.cluster)
    return refused(
      "belongs to another cluster; if the cluster key is changing, --cluster-key needs the old key too, unless a running node has the new one");
  if (known && known->node != options.self)
    return refused("belongs to node " + std::to_string(known->node.value) + ", not to " + name);
  auto founds_alone = !options.join && options.nodes.size() == 1;
  std::optional<std::string> starts;
  if (auto read = read_row(disk, keys::starts(), starts); !read.ok())
    return read;
  if (!known && !founds_alone && starts)
    return refused("holds the data of a standalone node; it can start a cluster that others "
                   "join (--nodes with "
                   + name + " only), but cannot start as one of several nodes");
  if (known) {
    std::optional<std::string> map;
    if (auto read = read_row(disk, keys::known_map(), map); !read.ok())
      return read;
    auto decoded = map ? decode_cluster_map(*map) : std::nullopt;
    if (!decoded)
      return refused("is damaged: no cluster map");
    if (decoded->was_removed(options.self))
      return refused("belongs to " + name
                     + ", which was removed from the cluster; it can be deleted");
    found = {*std::move(decoded), known->disk, known->founded_with};
    pin_identity(found.map, secrets, own);
    return {};
  }
  if (options.nodes.empty())
    return {ec::malformed, "the first start of a node of a cluster needs --nodes"};
  std::optional<std::string> restored;
  if (auto read = read_row(disk, keys::restored(), restored); !read.ok())
    return read;
  if (restored && options.join)
    return refused("holds a restored backup, which can found a cluster and cannot join one");
  if (!options.join)
    found.founded_with =
      restored ? record::decode<record::counter>(*restored).value_or(record::counter{}).value
               : record::node_identity::founded_empty;
  if (options.join)
    found.map.nodes = options.nodes;
  else
    found.map = core::found(options.nodes, options.replicas);
  std::optional<std::string> deployment; // Of the node until now.
  if (auto read = read_row(disk, keys::deployment(), deployment); !read.ok())
    return read;
  found.map.deployment = deployment.value_or("");
  if (!options.join)
    found.map.incarnation = own;
  pin_identity(found.map, secrets, own);
  if (founds_alone || restored)
    found_groups(found.map, options.self, out);
  found.disk = random_number();
  out.put(keys::known_map(), encode(found.map));
  out.put(keys::identity(),
          record::encode(record::node_identity{secrets.cluster, options.self, found.disk,
                                               found.founded_with, key_names(secrets.keys.get())}));
  return {};
}

namespace {

/// Tells the node what a map says of its deployment and its incarnation.
void learn_identity(const cluster_map& map, const cluster_secrets& secrets, directory& dir) {
  dir.deployment = std::make_shared<const std::string>(map.deployment);
  auto own = map.incarnation;
  if (dir.founded_with == 0) // It has joined.
    dir.founded_with = static_cast<uint64_t>(own.restored_from);
  dir.incarnation_id = own.id;
  dir.parent_incarnation = own.parent;
  if (own.id == incarnation::undrawn)
    return;
  if (dir.incarnation.load()) { // A late founder may have begun with a later key than the others.
    dir.incarnation = std::make_shared<const incarnation>(std::move(own));
    return;
  }
  if (own.token_secret.empty())
    sign_with(secrets.keys.get(), dir);
  dir.begin_incarnation(std::move(own));
}

/// Where this node listens for others: as it was told, or as the map says.
address address_of(const node_options& options, const cluster_map& map) {
  for (auto& x : options.nodes)
    if (x.id == options.self)
      return x.at;
  auto known = map.find(options.self);
  return known ? known->at : address{};
}

} // namespace

cluster::cluster(node_network& network, const node_options& options, const cluster_secrets& secrets,
                 const cluster_start& start, uint64_t life, directory_ptr dir,
                 std::shared_ptr<const store> disk)
    : here_(address_of(options, start.map)), dir_(std::move(dir)), network_(network) {
  auto map = std::make_shared<const cluster_map>(start.map);
  auto now = steady_time();
  dir_->health.begin({options.self, *map, now});
  dir_->health.judge(real_clock(), now);
  for (size_t i = 0; i < group_count; ++i)
    dir_->replicas.push_back(
      network_.system().spawn(replica, group_id{static_cast<uint8_t>(i)}, map, life, dir_, disk));
  for (size_t i = 0; i < shard_count; ++i)
    dir_->journals[i] = dir_->replicas[i];
  dir_->fetcher = network_.system().spawn(fetcher, dir_, disk);
  dir_->founded_with = start.founded_with;
  dir_->incarnation_id = incarnation::unknown;
  identity_sink learn = [secrets, dir = dir_.get()](const cluster_map& x) {
    learn_identity(x, secrets, *dir);
  };
  if (map->epoch != 0) // Or it is to be let in, and hears it then.
    learn(*map);
  core::node_self as{secrets.cluster, options.self, life, start.disk, start.founded_with};
  dir_->controller = network_.system().spawn(controller, as, map, dir_, std::move(learn));
}

status cluster::begin() {
  network_.admit();
  if (auto bound = network_.listen(here_); !bound.ok())
    return bound;
  network_.system().spawn(ticker, dir_);
  return {};
}

} // namespace parley
