#include "persistence/rocks/rocks_wal_cache.hpp"

#include <rocksdb/file_system.h>

#include <utility>

namespace parley {

namespace {

class uncached_wal final : public rocksdb::FSWritableFileOwnerWrapper {
public:
  using FSWritableFileOwnerWrapper::FSWritableFileOwnerWrapper;

  rocksdb::IOStatus Sync(const rocksdb::IOOptions& options,
                         rocksdb::IODebugContext* debug) override {
    auto synced = target()->Sync(options, debug);
    auto size = target()->GetFileSize(options, debug);
    if (synced.ok() && size - dropped_ >= step_bytes) {
      dropped_ = size / step_bytes * step_bytes;
      target()->InvalidateCache(0, dropped_).PermitUncheckedError(); // It is only advice.
    }
    return synced;
  }

private:
  static constexpr uint64_t step_bytes = 256 << 10;

  uint64_t dropped_ = 0;
};

class files_with_uncached_wal final : public rocksdb::FileSystemWrapper {
public:
  using FileSystemWrapper::FileSystemWrapper;

  const char* Name() const override {
    return "parley.uncached-wal";
  }

  rocksdb::IOStatus NewWritableFile(const std::string& path, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* out,
                                    rocksdb::IODebugContext* debug) override {
    auto opened = target()->NewWritableFile(path, options, out, debug);
    if (opened.ok() && path.ends_with(".log"))
      *out = std::make_unique<uncached_wal>(std::move(*out));
    return opened;
  }
};

} // namespace

std::shared_ptr<rocksdb::FileSystem>
with_uncached_wal(const std::shared_ptr<rocksdb::FileSystem>& files) {
  return std::make_shared<files_with_uncached_wal>(files);
}

} // namespace parley
