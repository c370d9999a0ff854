#pragma once

#include "actors/admin_endpoint.hpp"
#include "node/backup/backup_context.hpp"
#include "node/backup/fence_target_file.hpp"
#include "node/backup/kept_target.hpp"
#include "persistence/backup/cluster/fence_check.hpp"

#include <future>
#include <thread>

namespace parley {

/// Keeps the node in step with what the bucket of users' files and the target of scheduled backups
/// say about its incarnation. It has a thread of its own, because both may be slow.
///
/// - It ends the process if a takeover has fenced this incarnation.
/// - It notes as a trouble that the bucket has another key or another owner.
/// - On the leader of shard 0 it carries out a takeover that an operator has ordered, and keeps the
///   deployment's timeline the newest (fence_check.hpp).
/// - There it also requests an access review if the takeover of an undecided restore, or the undo
///   of a takeover, has abandoned changes.
/// - It lets clients in once a takeover has ended or failed.
/// - After a long downtime it holds clients back until it has checked for the fence
///   (docs/decisions/0114-restores-and-partial-failures.md).
class fence_watch {
public:
  /// `context` needs only the data directory, the bucket and the options for targets. A stop of the
  /// node must end their requests.
  fence_watch(backup_context context, directory_ptr dir);

  /// Waits for the first look, for limits::first_fence_look_within at most unless the node has
  /// been fenced before.
  void wait_for_first_look();

private:
  void watch(const std::stop_token& stop);
  void end_if_fenced(const status& x, const standing& self);
  void recheck_old_fence(const standing& self);
  void confirm_target(const watched_targets& where, const standing& self, status checked);
  void hold_clients_after_downtime();
  void reconsider_hold();
  void release_clients(std::string_view reason);
  bool has_ready_peer() const;
  void look(const standing& self);
  void take_over(const standing& self, const std::stop_token& stop);
  status fence_others(const standing& self, bool& waits);
  status review_takeover(const standing& self);
  status review_undo(const standing& self);
  status request_review(const std::vector<rollback>& rollbacks) const;
  watched_targets targets_of(const standing& self);

  backup_context context_;
  directory_ptr dir_;
  kept_target kept_;
  fence_check check_{{}};
  fence_target_file file_;
  std::string confirmed_; ///< This target has had a backup and no fence since the node's start.
  std::chrono::steady_clock::time_point reconsider_at_;
  bool has_checked_schedule_ = false;
  bool has_checked_undo_ = false; ///< Since the node leads and reaches the target.
  std::promise<void> looked_;
  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
