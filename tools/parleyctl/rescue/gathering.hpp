#pragma once

#include "persistence/objects/file_bucket.hpp"
#include "tools/parleyctl/rescue/findings.hpp"
#include "tools/parleyctl/rescue/rescue_plan.hpp"
#include "tools/parleyctl/rescue/typed_rows.hpp"

namespace parley::ctl::rescue {

/// As must(), with the ways around a damaged target.
void must_read_target(status x);

/// Brings the rows and files that a plan names into the new data directory.
struct gathering {
  /// Loads all shards of the target: it has files that a replica may lack, and shows whether
  /// the end of the replica's log was overruled.
  void take_target() const;

  /// Replaces the shard by its replica, if that is newer.
  void take_replica(shard_id shard) const;

  /// Returns false if no source has the whole file.
  bool take_file(shard_id shard, const file_ref& file) const;

  const rescue_plan& plan;
  typed_rows& rows;
  file_store& files;
  file_bucket* bucket; ///< Takes the files instead of `files`, unless it is null.
  findings& found;

private:
  std::string why_target_wins(shard_id shard, const replica_state& replica) const;
  status store_file(shard_id shard, const file_ref& file, const part_reader& read) const;
};

} // namespace parley::ctl::rescue
