#pragma once

#include "persistence/backup/cluster/backup_target.hpp"

#include <functional>

namespace parley {

struct pruning {
  standing by;
  uint32_t keep = 0;
  time_us now = 0;
  std::function<bool()> may_go_on; ///< It is asked before each object is removed.

  /// Shipping goes on from the shipment with this beat, so that one and all later ones stay.
  uint64_t shipping_from = UINT64_MAX;
};

/// Drops all but the newest `keep` manifests that the incarnation may delete. Their objects stay
/// for limits::backup_dropped_for, so that a restore can end. For as long after a takeover, the
/// manifests of other incarnations stay. Extra backups do not count. Shipments stay as long as a
/// backup from before them does.
///
/// A damaged manifest does not count, and goes when its turn comes. A shard with a damaged index
/// keeps all its objects; the others are pruned, and the error is returned. A manifest with a key
/// that is not at hand goes in its turn too, and its objects stay until then.
status prune(backup_target& target, const pruning& how);

} // namespace parley
