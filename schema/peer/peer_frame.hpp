#pragma once

#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/incarnation.hpp"
#include "schema/peer/file_report.hpp"
#include "schema/record.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// peer.capnp's PeerFrame as plain values: one burst from one node to another.

namespace parley {

/// Names a connection attempt of a node: higher than every earlier one, also of
/// the node's earlier starts.
using link_number = uint64_t;

/// DO NOT RENUMBER: nodes of other versions see it.
enum class node_message_kind : uint16_t {
  raft,         ///< For raft::group.
  copy_request, ///< The rows of a shard are wanted (shard_copy.hpp).
  copy_page,
  map,          ///< For the controller (cluster_map.hpp).
  leading,      ///< Who leads the group, for whoever has no replica of it.
  read_request, ///< Rows of a shard are wanted (shard_read.hpp).
  read_reply,   ///< For the fetcher.
  info,         ///< For the controller (node_info).
  file,         ///< For the file replicator (file_message.hpp).
  change,       ///< For the controller that leads the map (admin.hpp), from another one.
  changed,      ///< And back.
  purge,        ///< For the purger (admin.hpp); an outcome comes back.
  ask,          ///< An operator's question (admin::at_nodes).
  answer,       ///< The reply to it.

  node_read_request, ///< Rows of several shards are wanted (node_read.hpp).
  node_read_reply,
};

/// From a replica of a group to another.
struct node_message {
  group_id group;
  frame bytes;
  node_message_kind kind = node_message_kind::raft;
};

/// Of what nodes say to each other. Rises only when fields that are added, and
/// kinds of messages that others pass over, will not do: nodes of two versions do
/// not listen to each other (core::refusal_of).
inline constexpr uint32_t peer_version = 1;

struct peer_frame {
  uint64_t cluster = 0;
  node_id from;               ///< 0: a newcomer (core/cluster/newcomer.hpp).
  link_number link = 0;       ///< 0: a probe of the direct path.
  uint64_t number = 0;        ///< 1, 2, 3 ... on each link.
  link_number taken_link = 0; ///< A link of the receiver's, and ...
  uint64_t taken = 0;         ///< ... bytes that arrived on it.
  std::vector<node_message> messages;
  frame mails;       ///< Empty, or for decode_mails.
  uint64_t disk = 0; ///< Of the sender (record::node_identity).
  uint32_t version = peer_version;
  uint16_t reads = record::format_version; ///< The newest format of rows that the sender knows.
  node_id to{};                            ///< 0: whoever listens.
  uint64_t founded_with = 0;               ///< As in the sender's record::node_identity.
  uint64_t incarnation = 0;                ///< The id of the sender's.
  uint64_t beat = 0;  ///< The highest that has reached the sender; see change_backlog.hpp.
  uint32_t stamp = 0; ///< These two measure the round trip.
  uint32_t echo = 0;
  std::vector<uint64_t> other_keys{}; ///< Like `cluster`, for the sender's other keys.
  uint64_t parent_incarnation = parley::incarnation::unknown;
  std::vector<node_id> via{};  ///< The nodes that relay it, in order.
  bool hears_receiver = false; ///< The sender has lately had a direct frame from `to`.
};

frame encode(const peer_frame& x);

/// Nothing if the bytes are malformed. Of another version only who sent it is
/// read.
std::optional<peer_frame> decode_peer_frame(std::string_view bytes);

/// An option that all nodes of a cluster should have alike.
struct shared_setting {
  std::string name;    ///< As on the command line.
  uint64_t digest = 0; ///< Tells values apart. It is 0 if the node lacks the option's feature.
  std::vector<uint64_t> keys{}; ///< The names of a key file's keys. The node writes with the first.
  shard_set rekeyed{};          ///< The files of these shards need no other key.

  friend bool operator==(const shared_setting&, const shared_setting&) = default;
};

/// One node's share of core::cluster_health.
struct health_report {
  time_us clock = 0;            ///< Its wall clock.
  std::vector<node_id> links{}; ///< It exchanges frames directly with these, in both directions.
  bool ready = false;
  std::string trouble{}; ///< Why it should lead nothing. Empty if it is fit.

  friend bool operator==(const health_report&, const health_report&) = default;
};

/// What a node says of itself to the others.
struct node_info {
  std::string clients;   ///< Where it listens for clients: HOST:PORT; may be empty.
  bool draining = false; ///< It is about to end.
  uint16_t format = record::format_version; ///< Of its store.
  uint16_t reads = record::format_version;  ///< The newest that it knows.
  std::string web{};                        ///< Where it listens for browsers: a URL; may be empty.
  std::optional<file_report> files{};       ///< Builds before 0.3.0 send none.
  bool unfit = false;                       ///< It should lead nothing.
  uint16_t agreed = 0;                      ///< The format that it knows all stores to have.
  std::vector<shared_setting> settings{};
  std::optional<health_report> health{}; ///< Builds before 0.6.0 send none.
  bool node_reads = true;                ///< It answers a `node_read_request`.

  friend bool operator==(const node_info&, const node_info&) = default;
};

frame encode(const node_info& x);
std::optional<node_info> decode_node_info(std::string_view bytes);

/// Why a node does not listen to another one.
struct peer_refusal {
  std::string text;
  bool final = false;       ///< It never will.
  uint64_t incarnation = 0; ///< The id of the refusing node's.
};

frame encode(const peer_refusal& x);
std::optional<peer_refusal> decode_peer_refusal(std::string_view bytes);

} // namespace parley
