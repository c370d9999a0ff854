#pragma once

#include "persistence/store.hpp"

#include <memory>

namespace parley {

/// Takes off the disk the values that were overwritten or deleted before it began: those of Raft's
/// log, and those of each owner with a purge mark since the last purge (schema/keys.hpp).
///
///   wait for older snapshots -> flush -> rewrite their files -> wait until the old ones are
///   deleted
///
/// Copies of shards hold snapshots, and a backup holds files: it waits for both.
class store_purge {
public:
  virtual ~store_purge() = default;

  /// Whether it is over; with an error it was for nothing. Blocks while files are rewritten.
  virtual bool step(status& result) = 0;
};

/// `rows` must outlive it. Nothing for a store that has no files.
std::unique_ptr<store_purge> begin_purge(const store& rows);

} // namespace parley
