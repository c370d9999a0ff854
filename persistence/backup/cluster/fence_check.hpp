#pragma once

#include "persistence/backup/cluster/timelines.hpp"

#include <optional>

namespace parley {

/// The targets in which a deployment looks for its fence.
struct watched_targets {
  /// Sends no request.
  std::function<status(const std::string& name, std::shared_ptr<backup_target>& out)> open;

  std::string scheduled{};            ///< Empty: there is no schedule, not even a paused one.
  const restore_note* note = nullptr; ///< Null unless this node was restored from a target.

  /// Returns the schedule's target, or without one the target of the restore. It may be empty.
  const std::string& checked_by(const standing& self) const {
    return scheduled.empty() && note != nullptr && !self.self.copy ? note->target : scheduled;
  }
};

/// Returns `unknown_file` if the target has no backup.
status require_backup(backup_target& in);

/// Like check_fence(), but fails also if `in` has no backup, as when its disk is not mounted.
status confirm_unfenced(backup_target& in, const standing& self);

/// Decides where one node checks for its fence, and where its takeover records a timeline. It has
/// no thread and no clock of its own.
class fence_check {
public:
  explicit fence_check(timekeeper clock);

  /// Checks for the fence. The leader of shard 0 also keeps the timeline the newest. Returns
  /// `revoked` if the node must end.
  status look(const watched_targets& where, const standing& self, bool leads) const;

  /// Records the timeline of a takeover in both targets. Returns `revoked` if it has lost, and
  /// `retry` while it waits for the target of the restore. That takes at most
  /// limits::takeover_waits_for_target; then it succeeds, and adds the errors to `unreached`.
  status take_over(const watched_targets& where, const standing& self,
                   std::chrono::microseconds steady, std::vector<std::string>& unreached);

private:
  status hold(const watched_targets& where, backup_target& in, const timeline_claim& claim) const;

  timekeeper clock_;
  std::optional<std::chrono::microseconds> waits_until_;
};

} // namespace parley
