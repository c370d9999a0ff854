#pragma once

#include "persistence/live_files.hpp"
#include "persistence/rocks/rocks_metrics.hpp"
#include "persistence/store.hpp"
#include "persistence/store_purge.hpp"

#include <filesystem>
#include <memory>

namespace parley {

class tail;

/// A store with files. The free functions of the same names call these, and describe them.
class disk_store : public store {
public:
  virtual rocks_metrics metrics() const = 0;
  virtual uint64_t failures() const = 0;
  virtual status compact() const = 0;
  virtual status shrink() const = 0;
  virtual std::unique_ptr<store_purge> begin_purge() const = 0;
  virtual status list_files(std::unique_ptr<live_files>& out) const = 0;
};

/// RocksDB, as the store with the log uses it (log/logged_store.hpp).
class sorted_store : public disk_store {
public:
  /// Returns `storage_full` if the disk has no room for the batch. Else its bytes count as taken.
  virtual status admit(std::span<const effect> batch, space from) const = 0;

  /// Makes all rows durable that were written behind. Blocks until they are.
  virtual status flush_all() const = 0;

  /// Like begin_purge(), but for all rows. It leaves the purge notes as they are.
  virtual std::unique_ptr<store_purge> begin_full_purge() const = 0;

  /// Returns true while compactions are so far behind that no tail should be ingested.
  virtual bool is_behind() const = 0;

  /// Makes the changes of a tail durable, all or nothing, through files that it writes in
  /// `scratch`. After `storage_full` it may be called again.
  virtual status ingest(const tail& changes, const std::filesystem::path& scratch) = 0;
};

} // namespace parley
