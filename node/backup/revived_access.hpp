#pragma once

#include "actors/admin_endpoint.hpp"
#include "node/backup/backup_context.hpp"

#include <mutex>
#include <thread>

namespace parley {

/// Logs what a restore to an earlier moment has undone.
void log_access_review(const access_review& x);

void log_abandoned_changes(const std::vector<std::string>& texts);

/// Shows the access that a restore to an earlier moment has brought back, until an operator has
/// revoked or kept it, and likewise the erasures that it has undone. A decision runs on a thread of
/// its own, so that it waits for no backup. Another thread reads from the target what the note of
/// the node's restore lacks. Any thread may call.
class revived_access {
public:
  revived_access(const backup_context& context, admin_endpoint_ptr endpoint);

  /// Returns none unless a decision is pending.
  std::vector<std::string> warnings() const;

  /// Returns the fact `review` if a decision is pending, or `erasure-review` if only that about
  /// erasures is. A parleyctl of release 0.5.0 waits until the first is gone.
  facts describe() const;

  /// Returns at once. describe() shows the end, or the failure.
  status decide(admin::cluster_backup::verb what);

  /// Begins to read the list of a pending review. Once a second.
  void look_after();

  /// Waits for the threads. No decision begins afterwards.
  void stop();

private:
  using review_ptr = std::shared_ptr<const access_review>;

  /// Returns null until the list has been read.
  review_ptr review(const std::vector<rollback>& pending) const;
  const restore_note* note() const;
  access_review read(const std::vector<rollback>& pending, const std::stop_token& stop) const;
  status revoke_all(const access_review& x, const std::stop_token& stop) const;
  status repeat_all(const access_review& x, time_us restored, const std::stop_token& stop) const;
  status revoke(const review_finding& x, const std::stop_token& stop) const;
  status command(const admin::give_command& x, const std::stop_token& stop) const;

  const backup_context& context_;
  admin_endpoint_ptr endpoint_;
  mutable std::mutex mutex_;
  bool is_running_ = false;
  bool is_stopped_ = false;
  std::string failure_;
  bool is_reading_ = false;
  review_ptr read_;
  std::vector<rollback> read_for_;
  std::chrono::steady_clock::time_point read_at_;
  std::jthread reader_;
  std::jthread thread_; ///< The threads end before the other members.
};

} // namespace parley
