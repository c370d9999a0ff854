#pragma once

#include "schema/error.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/peer/peer_frame.hpp"

#include <span>

/// A node with an empty data directory asks the others for their maps before it takes a number.
/// Under a number that had a disk before, it could vote twice in one term.
namespace parley::core::newcomer {

/// Under the number that it was given.
struct begin {};

/// The cluster has made room for it under another number.
struct renumber {
  node_id as;
  std::vector<cluster_node> nodes;
};

/// A node that did not answer may know of a disk.
struct wait {};

/// Or it asks for a replacement, or it ends for a reason.
using step = std::variant<begin, renumber, wait, replace_node, status>;

/// `answers` has a place for each other node. A newcomer answers with a map of epoch 0.
step decide(const cluster_node& self, bool may_replace,
            std::span<const std::optional<cluster_map>> answers);

frame question(uint64_t cluster, const std::optional<replace_node>& replacement);
bool is_question(const peer_frame& x, uint64_t cluster);
std::optional<replace_node> replacement_in(const peer_frame& question);

frame answer(uint64_t cluster, const cluster_map& map);

/// Nothing for a refusal, as from another cluster or an earlier build.
std::optional<cluster_map> map_in(std::string_view answer);

} // namespace parley::core::newcomer
