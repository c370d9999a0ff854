#pragma once

#include "persistence/backup/cluster/cluster_restore.hpp"
#include "persistence/backup/cluster/founders_meeting.hpp"
#include "schema/cluster_settings.hpp"

namespace parley {

struct restore_order {
  restore_wish wish{};
  restore_as choice = restore_as::undecided;

  /// Of the other founders, if they already run. Their restore point is then the default wish.
  incarnation running{};

  bool is_late() const noexcept {
    return running.restored_from != 0;
  }
};

/// Restores a target into a store that no node has started with. A takeover fences last:
///
///   choose -> load -> the caller checks that it can start -> fence and catch up -> finish
///
/// No node starts in the store until the caller has written end_of_restore(), and a second job for
/// the same state keeps the shards that were loaded. The store gets a new incarnation, whose id is
/// drawn at the first start, and the settings of restored_state.hpp. The job has no thread and no
/// clock of its own.
class restore_job {
public:
  restore_job(backup_target& from, restore_order order, timekeeper clock = {});

  /// `skipped` is that of choose_restore().
  status choose(std::vector<std::string>& skipped);

  /// Returns a warning if the takeover would lose the writes of an original that still runs, and an
  /// empty text otherwise.
  std::string warning_of_loss() const;

  /// Returns a warning for each timeline whose changes in the target the restore abandons. A copy
  /// abandons none.
  std::vector<std::string> abandoned_changes() const;

  /// Returns how many of the shards load() will keep, because an earlier job has loaded them.
  size_t loaded_shards(const row_view& rows, shard_set shards) const;

  /// `to` must outlive the job.
  status load(const restore_site& to);

  /// Returns true if the original may ship changes that belong into this takeover.
  bool must_catch_up() const;

  /// Waits for a majority of the founders, fences the live incarnation, and applies what that has
  /// shipped since the choice. Other takeovers need no call: they fence when their cluster has a
  /// leader (timelines.hpp). From the fence on, the job does not give up for the error `retry`.
  status fence_and_catch_up(const founders& who);

  /// Writes the node's own rows.
  status finish();

  /// Writes `service.token` unless the restore is a copy.
  status write_service_token(const std::filesystem::path& data_dir) const;

  const stored_backup& source() const noexcept {
    return from_;
  }

  /// After finish().
  const restore_note& note() const noexcept {
    return note_;
  }

  bool has_fenced() const noexcept {
    return has_fenced_;
  }

private:
  status choose_like_peers(restore_wish wish, stored_backup& out,
                           std::vector<std::string>& skipped) const;
  status remove_stale_votes(const founders_meeting& meeting) const;
  status check_rivals(const founders_meeting& meeting) const;
  status fence(const founders_meeting& meeting);
  status choose_final(const founders_meeting& meeting, stored_backup& out);
  status insist(const std::function<status()>& step) const;
  status catch_up(stored_backup to);
  status read_settings(cluster_settings& out) const;

  backup_target& target_;
  restore_order order_;
  timekeeper clock_;
  const restore_site* site_ = nullptr;
  stored_backup from_;
  frame shipped_settings_;
  restore_note note_;
  bool has_fenced_ = false;
};

} // namespace parley
