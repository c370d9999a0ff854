#pragma once

#include "persistence/rocks/rocks_range_compactor.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace parley {

/// Finds the blob files that still have an old value of some keys. A compaction leaves such a value
/// in its file, and RocksDB counts it, but does not know its key.
class blob_search {
public:
  /// All keys of each file that was found, by its number.
  using found_files = std::map<uint64_t, std::vector<std::string>>;

  /// `spans` are sorted and do not overlap. Only one thread may call it.
  rocksdb::Status find(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                       std::span<const key_span> spans, found_files& out);

private:
  /// The keys of the files that were read before, by family and number. Files never change.
  std::map<uint32_t, std::map<uint64_t, key_span>> known_;
};

} // namespace parley
