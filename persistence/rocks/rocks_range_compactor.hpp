#pragma once

#include <memory>
#include <string>
#include <vector>

// NOLINTBEGIN(readability-identifier-naming)
namespace rocksdb {
class ColumnFamilyHandle;
class DB;
class SstPartitionerFactory;
class Status;
} // namespace rocksdb
// NOLINTEND(readability-identifier-naming)

namespace parley {

/// The keys from `first` to `last`, with both.
struct key_span {
  std::string first;
  std::string last;

  friend auto operator<=>(const key_span&, const key_span&) = default; // NOLINT
};

/// Compacts some keys through all levels, and as few others as it can. A file of an upper level
/// overlaps many of the next one, so it is first split at the borders of those keys.
class range_compactor {
public:
  range_compactor();

  /// For the options of families of rows.
  std::shared_ptr<rocksdb::SstPartitionerFactory> factory() const;

  /// Blocks until it is done. Only one thread may call it.
  rocksdb::Status compact(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                          std::vector<key_span> spans) const;

private:
  class partitioners;
  std::shared_ptr<partitioners> partitioners_;
};

} // namespace parley
