#pragma once

#include "schema/peer/raft_message.hpp"
#include "schema/peer/shard_read.hpp"

#include <optional>
#include <string_view>
#include <vector>

// peer.capnp's NodeReadReply as a plain value: the answer of a node to one `read_request` for all
// the shards that it leads (docs/decisions/0113-partial-lists.md).

namespace parley {

struct led_group {
  group_id group;
  raft::configuration servers;
};

struct node_rows {
  rows found;
  std::vector<uint64_t> terms{}; ///< By group. 0: the node has no replica.
  std::vector<led_group> led{};  ///< The groups that were read.
};

frame encode(const node_rows& x);
std::optional<node_rows> decode_node_rows(std::string_view bytes);

} // namespace parley
