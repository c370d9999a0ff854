#pragma once

#include "actors/directory.hpp"
#include "node/backup/backup_context.hpp"
#include "node/backup/kept_target.hpp"
#include "persistence/backup/cluster/change_upload.hpp"

#include <chrono>
#include <future>
#include <list>

namespace parley {

/// This node's share of continuous backup: the changes of the shards that it leads.
///
///   cut: notes their positions -> ship, until it has ended -> report: the backlog lets them go
///
/// No call but look_after() and the destructor blocks. Any thread.
class shipping_share {
public:
  shipping_share(const backup_context& context, directory& dir);
  ~shipping_share();

  /// `part.shards` comes with the shards that this node leads; at a cut, with those that have
  /// settled.
  status take(const admin::backup_step& x, admin::backup_part& part);

  /// Once a second: follows the schedule, and frees what is shipped.
  void look_after();

  /// Returns the last report with the lag as of now; nothing unless changes go to this target.
  std::optional<shipping_state> state_at(const std::string& target) const;

private:
  struct upload {
    uint64_t beat = 0;
    change_range range{};
    shipment share{};
    std::shared_future<status> result{};
    std::jthread thread{}; ///< It ends before the other members.

    bool has_ended() const;
  };

  void follow_schedule();
  status cut(const admin::backup_step& x, admin::backup_part& part);
  status ship(const admin::backup_step& x, admin::backup_part& part);
  void note(const shipping_state& x);
  status run(upload& x, const backup_plan& plan, const std::stop_token& stop);

  const backup_context& context_;
  directory& dir_;
  kept_target kept_;
  mutable std::mutex mutex_;
  std::string target_; ///< Empty without continuous backup.
  shipping_state state_;
  std::chrono::steady_clock::time_point reported_at_;
  std::list<upload> uploads_; ///< All but the last one are cancelled.
};

} // namespace parley
