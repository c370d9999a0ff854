#pragma once

#include "persistence/live_files.hpp"

#include <memory>

namespace rocksdb {
class DB;
class Status;
} // namespace rocksdb

namespace parley {

/// See list_files. Of rows that are written behind the moment has no more and no less than
/// a crash would leave.
rocksdb::Status list_live_files(rocksdb::DB& db, std::unique_ptr<live_files>& out);

} // namespace parley
