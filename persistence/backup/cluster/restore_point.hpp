#pragma once

#include "persistence/backup/cluster/shipments.hpp"
#include "persistence/backup/cluster/timelines.hpp"

#include <optional>

namespace parley {

/// A state that a target can give back: a backup, and perhaps changes that were shipped after it,
/// by one timeline or by several.
struct stored_backup {
  backup_target* target = nullptr;

  /// With changes, its incarnation, times, format, service token and options are those of the
  /// chosen moment.
  backup_manifest manifest{};

  restore_path path{};
  std::vector<shipment_name> changes{}; ///< The shipments of the path, in their order.
  uint64_t backup_after = 0;            ///< The shipment that the backup itself continues.

  /// The incarnation that was live at the moment. It is not the manifest's if it has shipped
  /// nothing, and has made no backup.
  uint64_t live = incarnation::original;
  time_us live_since = 0;     ///< When its timeline began; 0: it has no record.
  size_t timelines = 0;       ///< The records in the target.
  uint64_t last_timeline = 0; ///< The highest number that is claimed in the target.

  /// Returns true if `live` has continuous backup, as far as the target shows.
  bool is_shipping() const noexcept {
    return backup_after != 0 || !changes.empty();
  }

  /// Returns the beat below which the entries of `changes[index]` are applied.
  uint64_t beat_of(size_t index) const;

  /// Returns the standing of a restore of this backup, before its first start.
  standing standing_of(restore_as choice) const;

  /// Adds the nearest moment that does without `changes[index]` to an error about that shipment.
  status with_way_around(size_t index, status damage) const;
};

/// Without a time, the newest moment of the newest timeline is restored. With one, the timeline is
/// the one that was live then.
struct restore_wish {
  time_us before = 0; ///< The newest moment before this, however long before.
  time_us at = 0;     ///< This second, which must lie in a span.

  /// Takes all that was shipped of each shard, and sets their positions. They need not fit
  /// together.
  bool ragged = false;

  std::optional<uint64_t> live{}; ///< Follows this incarnation, whichever one is live.

  bool names_time() const noexcept {
    return before != 0 || at != 0;
  }
};

/// Each second from `from` to `until` can be restored.
struct restore_span {
  time_us from = 0;
  time_us until = 0;
  uint64_t incarnation = 0;
};

/// Finds the spans that begin at these backups and at takeovers, oldest first. It reads only the
/// names of shipments.
status find_spans(backup_target& in, const std::vector<listed_backup>& backups,
                  std::vector<restore_span>& out);

/// Fills in `out`, or returns an error that names the nearest moment that can be restored. Adds the
/// reasons why the state may be older than expected to `skipped`, such as damaged manifests.
status choose_restore(backup_target& in, const restore_wish& wish, stored_backup& out,
                      std::vector<std::string>& skipped);

/// Makes `later` begin with the backup and the changes of `loaded`, if the target allows that.
/// Sets `continues` to whether it does.
status rebase_restore(const stored_backup& loaded, stored_backup& later, bool& continues);

} // namespace parley
