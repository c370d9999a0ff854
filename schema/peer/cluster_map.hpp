#pragma once

#include "schema/address.hpp"
#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/incarnation.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// Who is in a cluster and who shall hold what (cluster.capnp) as plain values.

namespace parley {

/// One node of a cluster.
struct cluster_node {
  node_id id;
  address at;       ///< Where it listens for other nodes.
  std::string zone; ///< What may fail together: a rack, a room; empty: of its own.

  /// Drawn when its data directory was made; 0: never seen. What comes from a
  /// node with this number and another disk is not listened to: it has
  /// forgotten whom it voted for.
  uint64_t disk = 0;

  bool leaving = false; ///< Holds nothing as soon as others hold it.

  friend bool operator==(const cluster_node&, const cluster_node&) = default;
};

/// Who is in the cluster, and which nodes shall hold a replica of each group,
/// the one that shall lead it first. Changed by the leader of the map's group
/// only, a step of `epoch` at a time; everybody else takes what is newer.
struct cluster_map {
  uint64_t epoch = 0;              ///< 0: a node that waits to be let in.
  uint8_t replicas = 3;            ///< Of each group: 3 or 5.
  std::vector<cluster_node> nodes; ///< By id.
  std::vector<node_id> removed;    ///< They never come back.
  std::array<std::vector<node_id>, group_count> groups;

  /// As in deployment_identity, of the node that founded the cluster over what it held; empty:
  /// it follows from the cluster's key.
  std::string deployment{};

  parley::incarnation incarnation{};

  /// Its nodes lead while they are well. Empty: all nodes lead.
  std::string preferred_zone{};

  const cluster_node* find(node_id x) const noexcept;
  cluster_node* find(node_id x) noexcept;
  bool was_removed(node_id x) const noexcept;

  /// Whether `x` shall hold a replica of `group`.
  bool wants(group_id group, node_id x) const noexcept;

  friend bool operator==(const cluster_map&, const cluster_map&) = default;
};

// What an operator may want of it; core/cluster/membership.hpp makes the next map of it.

/// A node comes in, or is elsewhere now, or shall stay after all.
struct join_node {
  node_id node;
  address at; ///< Where it listens for other nodes.
  std::string zone;
};

/// A node shall hold nothing any more. When that is so, it is removed.
struct leave_node {
  node_id node;
};

/// One node takes the place of another, whose machine may be gone.
struct replace_node {
  node_id node;
  join_node by;
};

/// One replica moves.
struct move_replica {
  group_id group;
  node_id from;
  node_id to;
};

/// Every replica goes where it would be if all nodes had come at once.
struct rebalance {};

/// The leaders move into one zone. Without a zone they spread over all nodes again.
struct prefer_zone {
  std::string zone;
};

using cluster_change =
  std::variant<join_node, leave_node, replace_node, move_replica, rebalance, prefer_zone>;

/// Reads NUMBER=HOST:PORT or NUMBER=HOST:PORT/ZONE as people write it; nothing
/// if it is neither. Numbers go from 1 to 65,535.
std::optional<cluster_node> parse_node(std::string_view text);

/// Names a node on its own, or a whole cluster, to clients, whatever its addresses: 16 bytes.
namespace deployment_identity {

inline constexpr size_t bytes = 16;

/// Of a node on its own, at random.
std::string make();

/// Of a cluster with this map, and this id, which its key gives.
std::string of_cluster(const cluster_map& map, uint64_t id);

} // namespace deployment_identity

frame encode(const cluster_map& x);
std::optional<cluster_map> decode_cluster_map(std::string_view bytes);

} // namespace parley
