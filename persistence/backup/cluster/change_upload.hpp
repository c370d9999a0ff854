#pragma once

#include "persistence/backup/change_backlog.hpp"
#include "persistence/backup/cluster/shard_upload.hpp"
#include "schema/peer/file_report.hpp"

namespace parley {

/// One node's share of a shipment.
struct change_range {
  shard_set shards;
  std::vector<uint64_t> after; ///< The positions of the shipment before.
  std::vector<uint64_t> upto;
  std::string prefix; ///< The beginning of the objects' names.
};

/// Uploads the changes and the files that they add, and names both in `out`. Small changes of all
/// shards share one object. `from.rows` tells whether a missing file has been erased meanwhile.
status upload_changes(const change_backlog& backlog, const change_range& range,
                      const upload_source& from, checked_objects& to, shipment& out);

} // namespace parley
