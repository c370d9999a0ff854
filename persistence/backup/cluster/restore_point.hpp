#pragma once

#include "persistence/backup/cluster/shipments.hpp"

namespace parley {

/// A state that a target can give back: a backup, and perhaps changes that were shipped after it.
struct stored_backup {
  backup_target& target;

  /// With changes, its times, format and service token are those of the chosen moment.
  backup_manifest manifest;

  std::vector<shipment_name> changes{}; ///< The shipments that lead from the backup to the moment.
  uint64_t beat = 0;                    ///< Their entries with a lower beat are applied.
  time_us backup_time = 0;              ///< The time of the backup itself.

  /// Returns the standing of a restore of this backup, before its first start.
  standing standing_of(restore_as choice) const;

  /// Adds the nearest moment that does without `changes[index]` to an error about that shipment.
  status with_way_around(size_t index, status damage) const;
};

/// Without a time, the newest moment that all shards have shipped is restored.
struct restore_wish {
  time_us before = 0; ///< The newest moment before this, however long before.
  time_us at = 0;     ///< This second, which must lie in a span.

  /// Takes all that was shipped of each shard, and sets their positions. They need not fit
  /// together.
  bool ragged = false;
};

/// Each second from `from` to `until` can be restored.
struct restore_span {
  time_us from = 0;
  time_us until = 0;
  uint64_t incarnation = 0;
};

/// Finds the spans that begin at these backups, oldest first. It reads only the names of shipments.
status find_spans(backup_target& in, const std::vector<listed_backup>& backups,
                  std::vector<restore_span>& out);

/// Fills in `out`, or returns an error that names the nearest moment that can be restored. Adds the
/// errors of later backups whose manifests are damaged to `skipped`.
status choose_restore(const restore_wish& wish, stored_backup& out,
                      std::vector<std::string>& skipped);

/// Returns true if an object is damaged or missing, or has another key.
bool is_damage_in_backup(const status& x);

} // namespace parley
