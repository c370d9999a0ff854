#include "persistence/rocks/rocks_wal_cache.hpp"
#include "tests/support/temp_dir.hpp"

#include <rocksdb/file_system.h>

#include <boost/test/unit_test.hpp>

#include <string>

BOOST_AUTO_TEST_SUITE(rocks_wal_cache_test)

namespace {

/// Real files, which note up to which byte they were told to leave the cache.
struct noting_files final : rocksdb::FileSystemWrapper {
  struct file final : rocksdb::FSWritableFileOwnerWrapper {
    file(std::unique_ptr<rocksdb::FSWritableFile> real, size_t& note)
        : FSWritableFileOwnerWrapper(std::move(real)), dropped(note) {
      // nop
    }

    rocksdb::IOStatus InvalidateCache(size_t offset, size_t length) override {
      dropped = offset + length;
      return target()->InvalidateCache(offset, length);
    }

    size_t& dropped;
  };

  noting_files() : FileSystemWrapper(rocksdb::FileSystem::Default()) {
    // nop
  }

  const char* Name() const override {
    return "noting";
  }

  rocksdb::IOStatus NewWritableFile(const std::string& path, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* out,
                                    rocksdb::IODebugContext* debug) override {
    auto opened = target()->NewWritableFile(path, options, out, debug);
    *out = std::make_unique<file>(std::move(*out), dropped);
    return opened;
  }

  size_t dropped = 0;
};

constexpr size_t mebibyte = 1 << 20;

struct written_file {
  void write(const std::string& name) {
    auto files = parley::with_uncached_wal(below);
    BOOST_REQUIRE(files->NewWritableFile(dir.path() / name, {}, &file, nullptr).ok());
    BOOST_REQUIRE(file->Append(std::string(mebibyte + 1, 'x'), {}, nullptr).ok());
  }

  parley::testing::temp_dir dir;
  std::shared_ptr<noting_files> below = std::make_shared<noting_files>();
  std::unique_ptr<rocksdb::FSWritableFile> file;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_log_leaves_the_cache_when_it_is_synced_except_for_its_end, written_file) {
  write("000004.log");
  BOOST_TEST(below->dropped == 0u);
  BOOST_TEST(file->Sync({}, nullptr).ok());
  BOOST_TEST(below->dropped == mebibyte);
}

BOOST_FIXTURE_TEST_CASE(rows_stay_in_the_cache, written_file) {
  write("000005.sst");
  BOOST_TEST(file->Sync({}, nullptr).ok());
  BOOST_TEST(below->dropped == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
