#pragma once

#include "schema/keys.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>

namespace rocksdb {
class ColumnFamilyHandle;
class DB;
class FileSystem;
class Status;
} // namespace rocksdb

namespace parley {

class tail;

/// Returns the column family of a row.
using family_chooser = std::function<rocksdb::ColumnFamilyHandle*(const key&)>;

/// Sorts a tail into one file for each family, in `scratch`, and has `db` take them all at once.
/// Purge marks become purge notes (schema/keys.hpp). Leaves nothing in `scratch`. Adds the size of
/// the files to `bytes`.
rocksdb::Status ingest_tail(rocksdb::DB& db, const family_chooser& family_of, const tail& changes,
                            const std::filesystem::path& scratch, uint64_t& bytes);

/// RocksDB deletes the files of a failed ingestion, also if only the sync of its manifest has
/// failed. That manifest may name them all the same, and the store would not open again. Over this
/// file system they stay, until RocksDB finds that no manifest names them.
std::shared_ptr<rocksdb::FileSystem>
keeping_ingested_files(const std::shared_ptr<rocksdb::FileSystem>& files);

} // namespace parley
