#pragma once

#include <memory>

namespace rocksdb {
class FileSystem;
} // namespace rocksdb

namespace parley {

/// What is synced of a write-ahead log leaves the page cache: it is hardly ever read. The kernel
/// then uses the same few pages again and again, and keeps those of rows instead.
std::shared_ptr<rocksdb::FileSystem>
with_uncached_wal(const std::shared_ptr<rocksdb::FileSystem>& files);

} // namespace parley
