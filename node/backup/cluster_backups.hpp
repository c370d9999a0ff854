#pragma once

#include "actors/admin_endpoint.hpp"
#include "node/backup/backup_rounds.hpp"
#include "node/backup/backup_share.hpp"
#include "node/backup/revived_access.hpp"
#include "node/backup/shipping_lead.hpp"
#include "node/backup/shipping_share.hpp"
#include "persistence/backup/cluster/backup_target.hpp"

#include <atomic>
#include <memory>
#include <mutex>
#include <thread>

namespace parley {

/// Makes and verifies backups of the whole cluster, one job at a time, on a thread of its own. The
/// node that an operator asks leads that job, and the leader of shard 0 follows the schedule, and
/// leads continuous backup.
///
/// A backup begins by preparing all nodes, and a node with a job of its own refuses. So one job
/// runs in a cluster, and pruning never removes what another backup counts on.
class cluster_backups {
public:
  cluster_backups(backup_context context, admin_endpoint_ptr endpoint);

  /// Returns why this node cannot write backups there. Sends no request.
  status check(const std::string& target) const {
    return context_.check(target);
  }

  /// Returns at once; the endpoint's board shows how the job goes. Any thread.
  status begin(admin::cluster_backup job);

  /// Ends the job that this node leads. Returns `no_request` if there is none. Any thread.
  status cancel();

  /// Takes a step that this node or another one asks for. Any thread.
  status take(const admin::backup_step& x, admin::backup_part& part);

  /// Returns nothing without continuous backup. Any thread.
  std::optional<shipping_state> shipping() const {
    return shipping_.state_at(dir_.operations().schedule.target);
  }

  const revived_access& review() const noexcept {
    return review_;
  }

  /// Once a second.
  void look_after();

  /// Cancels the job, and waits for its thread. No job begins afterwards.
  void stop();

private:
  /// An `extra_order` is one beside a schedule with --keep, and displaces none of its backups.
  enum class cause : uint8_t { order, extra_order, schedule, new_chain };

  static bool is_order(cause x) noexcept {
    return x == cause::order || x == cause::extra_order;
  }

  void lead_shipping(const backup_plan& schedule);
  status begin_job(admin::cluster_backup job, cause why);
  void run(const admin::cluster_backup& job, cause why, const std::stop_token& stop);
  status create(const backup_plan& plan, cause why, backup_target& target,
                const std::stop_token& stop);
  status take_with_retries(const backup_plan& plan, const std::stop_token& stop, taken_backup& out);
  status verify(const backup_plan& plan, backup_target& target, const std::stop_token& stop);
  void drop_old(const backup_plan& plan, const standing& by, backup_target& target) const;
  void note(const change_operations& x) const;
  frame ask(const admin::request_body& what) const;
  step_asker asker() const;

  backup_context context_;
  admin_endpoint_ptr endpoint_;
  directory& dir_;
  backup_share share_;
  shipping_share shipping_;
  revived_access review_;
  std::optional<shipping_lead> lead_; ///< Only the thread of look_after() and stop() uses it.
  std::atomic<uint64_t> attempt_{0};  ///< The id of this node's own attempt.
  std::chrono::steady_clock::time_point scheduled_at_;
  std::mutex mutex_;
  std::stop_source stopped_; ///< The node stops. A job that is only cancelled still notes that.
  std::jthread job_;         ///< It ends before the other members.
};

} // namespace parley
