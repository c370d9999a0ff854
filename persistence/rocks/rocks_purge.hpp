#pragma once

#include "persistence/rocks/rocks_blob_search.hpp"
#include "persistence/rocks/rocks_range_compactor.hpp"
#include "persistence/rocks/rocks_reclaiming.hpp"
#include "persistence/store_purge.hpp"

#include <memory>
#include <vector>

namespace parley {

/// The parts of a store that a purge works with. They must outlive it.
struct purged_store {
  rocksdb::DB& db;
  std::vector<rocksdb::ColumnFamilyHandle*> families; ///< The default one, and then those of rows.
  const range_compactor& compactor;
  const reclaiming& filter;
  blob_search& blobs;
};

/// Rewrites Raft's log, and the rows that the store's purge notes name, or else `all` rows.
std::unique_ptr<store_purge> begin_rocks_purge(purged_store of, bool all);

} // namespace parley
