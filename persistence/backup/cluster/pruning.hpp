#pragma once

#include "persistence/backup/cluster/backup_target.hpp"

#include <functional>

namespace parley {

struct pruning {
  standing by;
  uint32_t keep = 0;
  time_us now = 0;
  std::function<bool()> may_go_on; ///< It is asked before each batch is removed.

  /// Shipping goes on from the shipment with this beat, so that one and all later ones stay.
  uint64_t shipping_from = UINT64_MAX;
};

/// Drops all but the newest `keep` manifests that the incarnation may delete. Their objects stay
/// for limits::backup_dropped_for, so that a restore can end. For as long after a takeover or its
/// undo, the manifests of other incarnations stay. Extra backups do not count. Shipments stay as
/// long as a backup that they continue does, even one of an earlier timeline.
///
/// A manifest that is damaged or has another key does not count, and is dropped like any other. A
/// shard with a damaged index keeps all its objects; the others are pruned, and the error is
/// returned. A fenced incarnation removes nothing.
status prune(backup_target& target, const pruning& how);

} // namespace parley
