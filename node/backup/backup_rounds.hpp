#pragma once

#include "node/backup/node_round.hpp"
#include "schema/backup.hpp"

#include <functional>
#include <stop_token>
#include <vector>

namespace parley {

/// The surroundings of take_backup().
struct backup_rounds {
  step_asker ask;

  /// Is told how far all nodes together have come.
  std::function<void(uint64_t read, uint64_t uploaded)> show;

  std::stop_token stop;
};

/// The result of one attempt.
struct taken_backup {
  backup_manifest manifest; ///< It has only the times, the beats and the shards.
  std::chrono::microseconds held{};
};

/// Has the leaders of all shards take snapshots of one moment, and upload them.
///
/// All leaders stop proposing; each takes its snapshot when its proposals are applied; only when
/// all have done so do they go on. So the snapshots are what a power cut of all nodes would leave.
/// Returns `retry` if a leader changed or a node went away: another attempt may succeed.
status take_backup(const backup_rounds& with, admin::backup_step order, taken_backup& out);

} // namespace parley
