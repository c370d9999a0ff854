#pragma once

#include <memory>
#include <mutex>
#include <set>
#include <span>
#include <string>

namespace rocksdb {
class ColumnFamilyHandle;
class CompactionFilterFactory;
class DB;
class EventListener;
} // namespace rocksdb

namespace parley {

/// Lets RocksDB's compactions drop what rooms have let go (reclaiming.hpp): nothing is
/// read or written for it besides what is compacted anyway, and the rows by which
/// conversations say how far they let go. Rows that nothing compacts are compacted by
/// RocksDB about once in thirty days.
///
/// Large rows leave a hole in their file (docs/decisions/0027). While a quarter of a column
/// family's blob files is holes, compactions move what is left in the oldest ones; else nothing is
/// moved. That includes Raft's log, where one entry of a quiet group would keep a whole file.
class reclaiming {
public:
  reclaiming();

  /// For the options of families of rows.
  std::shared_ptr<rocksdb::CompactionFilterFactory> factory() const;

  /// For the options of the database.
  std::shared_ptr<rocksdb::EventListener> listener() const;

  /// Once they are open, and before they are closed: until then, and from then on, nothing
  /// is dropped. The first family is that of Raft's log.
  void begin(rocksdb::DB& db, std::span<rocksdb::ColumnFamilyHandle* const> families);
  void end();

  using key_set = std::set<std::string, std::less<>>;

  /// Compactions that begin from now on move these rows out of their blob files. Null ends that.
  void relocate(std::shared_ptr<const key_set> keys) const;

  /// The options for moving large rows stay as they are until the lock is released.
  std::unique_lock<std::mutex> hold_options() const;

private:
  class filters;
  class holes;
  std::shared_ptr<filters> filters_;
  std::shared_ptr<holes> holes_;
};

} // namespace parley
