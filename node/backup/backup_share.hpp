#pragma once

#include "actors/directory.hpp"
#include "node/backup/backup_context.hpp"
#include "persistence/backup/cluster/shard_layout.hpp"
#include "schema/admin.hpp"

#include <chrono>
#include <memory>
#include <mutex>
#include <vector>

namespace parley {

/// This node's share of a cluster backup: the shards that it led at the backup's moment.
///
///   prepare: no file is deleted -> hold: a snapshot -> release -> copy, until it has ended -> drop
///
/// A share that is not asked for limits::backup_share_for is dropped. No call but look_after() and
/// the destructor blocks. Any thread.
class backup_share {
public:
  backup_share(backup_context context, directory& dir);
  ~backup_share();

  /// `part.shards` comes with the shards that this node leads, or has held.
  status take(const admin::backup_step& x, admin::backup_part& part);

  /// Once a second: drops a forgotten share, and waits for the threads of dropped ones.
  void look_after();

private:
  class upload;

  status prepare(const admin::backup_step& x);
  void drop();

  backup_context context_;
  directory& dir_;
  shard_layouts layouts_;
  std::mutex mutex_;
  std::unique_ptr<upload> current_;
  std::vector<std::unique_ptr<upload>> dropped_;
  std::chrono::steady_clock::time_point asked_at_;
};

} // namespace parley
