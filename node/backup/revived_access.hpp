#pragma once

#include "actors/admin_endpoint.hpp"
#include "node/backup/backup_context.hpp"

#include <mutex>
#include <thread>

namespace parley {

/// Logs what a restore to an earlier moment has undone.
void log_access_review(const access_review& x);

/// Shows the access that a restore to an earlier moment has brought back, until an operator has
/// revoked or kept it. A decision runs on a thread of its own, so that it waits for no backup. Only
/// nodes that were restored have the list. Any thread may call.
class revived_access {
public:
  revived_access(const backup_context& context, admin_endpoint_ptr endpoint);

  /// Returns an empty text unless a decision is pending.
  std::string warning() const;

  /// Returns the fact `review`, if a decision is pending.
  facts describe() const;

  /// Returns at once. describe() shows the end, or the failure.
  status decide(bool revokes);

  /// Waits for the thread. No decision begins afterwards.
  void stop();

private:
  const access_review* review() const;
  status revoke_all(const access_review& x, const std::stop_token& stop) const;
  status revoke(const review_finding& x, const std::stop_token& stop) const;
  status command(const admin::give_command& x, const std::stop_token& stop) const;

  const backup_context& context_;
  admin_endpoint_ptr endpoint_;
  mutable std::mutex mutex_;
  bool is_running_ = false;
  bool is_stopped_ = false;
  std::string failure_;
  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
