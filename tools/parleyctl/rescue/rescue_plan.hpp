#pragma once

#include "persistence/backup/cluster/cluster_restore.hpp"
#include "tools/parleyctl/rescue/survivor.hpp"

#include <array>
#include <chrono>
#include <nlohmann/json.hpp>

namespace parley::ctl::rescue {

struct shard_plan {
  const survivor* replica = nullptr; ///< The disk with the newest replica, if any has one.
  raft::index_t replica_position = 0;
  raft::index_t target_position = 0; ///< 0: it cannot be compared with the replica's.
  time_us newest = 0;                ///< The time of that replica's newest message.
  bool from_target = false;
};

/// Says where each shard comes from. Making it changes nothing.
struct rescue_plan {
  /// Refuses sources of different clusters. `backup` may be null; both must outlive the plan.
  rescue_plan(std::span<const survivor> survivors, const stored_backup* backup);

  /// Refuses if any group of the old cluster may still take writes.
  void check_old_nodes(std::chrono::microseconds patience);

  size_t missing_shards() const;
  std::string text() const;
  nlohmann::json json() const;

  std::span<const survivor> survivors;
  const stored_backup* backup;
  cluster_map map;

  /// The rescue is a restore of this backup. Its time is that of the rescue, so founders with the
  /// results of two rescues refuse each other.
  backup_manifest origin;

  std::array<shard_plan, shard_count> shards{};
  std::vector<std::string> warnings;

private:
  void check_sources();
  shard_plan choose(shard_id shard);
};

} // namespace parley::ctl::rescue
