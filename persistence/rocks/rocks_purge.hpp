#pragma once

#include "persistence/store_purge.hpp"

#include <vector>

namespace rocksdb {
class ColumnFamilyHandle;
class DB;
} // namespace rocksdb

namespace parley {

/// Of all these families. `db` must outlive it.
std::unique_ptr<store_purge> begin_rocks_purge(rocksdb::DB& db,
                                               std::vector<rocksdb::ColumnFamilyHandle*> families);

} // namespace parley
