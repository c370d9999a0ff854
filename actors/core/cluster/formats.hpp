#pragma once

#include "schema/error.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/peer/peer_frame.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace parley::core {

/// What a node knows of the format of another one's rows.
struct peer_format {
  bool linked = false;
  std::optional<node_info> said{}; ///< Nothing before it was heard.
  bool seen = true;                ///< Its disk is in the cluster map.

  /// A founder that has never come holds nobody up.
  bool counts() const noexcept {
    return seen || linked;
  }
};

/// What that comes to.
struct formats {
  uint16_t agreed = 0;   ///< All have marked their stores with it, or with a later one.
  uint16_t possible = 0; ///< The newest that all may come to soon: who is away comes to none.
  uint16_t mark = 0;     ///< It is time to mark this node's store with this one; 0: it is not.
};

/// How the nodes of a cluster come to a format of rows together, and never to one that
/// somebody cannot read. A node marks its store with the newest that all can read, and only then
/// gives up the way back to an earlier build; rows of that format come when all have marked.
/// Who meets somebody that is marked marks too: such rows may be among what it gets.
formats compare_formats(uint16_t own, const std::vector<peer_format>& others);

/// Refuses a change that needs a later format than the agreed one. Frames of earlier builds do not
/// name their receiver, so no two nodes may have one address, and their maps have no preferred
/// zone.
status check_format(const cluster_map& map, const cluster_change& x, uint16_t agreed);

} // namespace parley::core
