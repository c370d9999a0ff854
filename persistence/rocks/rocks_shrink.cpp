#include "persistence/rocks/rocks_shrink.hpp"

#include <algorithm>
#include <chrono>
#include <rocksdb/db.h>
#include <thread>

namespace parley {

namespace {

constexpr unsigned most_passes = 4;
constexpr std::chrono::milliseconds pause_between_passes{200};

/// Files of level 0 overlap, so RocksDB may take all of them along with one.
uint64_t bytes_to_rewrite(const rocksdb::LevelMetaData& level, const rocksdb::SstFileMetaData& x) {
  return level.level == 0 ? level.size : x.size;
}

rocksdb::Status rewrite_idle_files(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                   const std::function<uint64_t()>& free_bytes, uint64_t untouched,
                                   bool& has_skipped) {
  rocksdb::CompactionOptions how;
  how.compression = rocksdb::kDisableCompressionOption; // The family's own.
  rocksdb::ColumnFamilyMetaData all;
  db.GetColumnFamilyMetaData(family, &all);
  for (auto& level : all.levels)
    for (auto& file : level.files) {
      if (free_bytes() < untouched + bytes_to_rewrite(level, file))
        continue;
      auto done = db.CompactFiles(how, family, {file.name}, level.level);
      if (done.IsAborted() || done.IsInvalidArgument())
        has_skipped = true; // Another compaction has the file, or has replaced it.
      else if (!done.ok())
        return done;
    }
  return {};
}

/// Nothing may ask for another shrink, so files that were skipped get further passes.
rocksdb::Status rewrite_sorted_files(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                     const std::function<uint64_t()>& free_bytes,
                                     uint64_t untouched) {
  for (unsigned pass = 1;; ++pass) {
    auto has_skipped = false;
    auto done = rewrite_idle_files(db, family, free_bytes, untouched, has_skipped);
    if (!done.ok() || !has_skipped || pass == most_passes)
      return done;
    std::this_thread::sleep_for(pause_between_passes * pass);
  }
}

/// Large rows stand in files of their own, which go only once the rows that stay have moved out.
/// So many of the oldest files are emptied as the room allows.
rocksdb::Status empty_blob_files(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                 const std::function<uint64_t()>& free_bytes, uint64_t untouched) {
  uint64_t all = 0;
  uint64_t holes = 0;
  db.GetIntProperty(family, rocksdb::DB::Properties::kLiveBlobFileSize, &all);
  db.GetIntProperty(family, rocksdb::DB::Properties::kLiveBlobFileGarbageSize, &holes);
  auto room = free_bytes();
  if (holes <= all / 8 || room <= untouched)
    return {};
  auto set_share = [&](double x) {
    return db.SetOptions(family, {{"blob_garbage_collection_age_cutoff", std::to_string(x)}});
  };
  auto usual = db.GetOptions(family).blob_garbage_collection_age_cutoff;
  auto staying = static_cast<double>(all - std::min(holes, all) + 1);
  auto done = set_share(std::min(1.0, static_cast<double>(room - untouched) / staying));
  if (done.ok())
    done = rewrite_sorted_files(db, family, free_bytes, untouched);
  auto reset = set_share(usual);
  return done.ok() ? reset : done;
}

} // namespace

rocksdb::Status rewrite_each_file(rocksdb::DB& db,
                                  std::span<rocksdb::ColumnFamilyHandle* const> families,
                                  const std::function<uint64_t()>& free_bytes) {
  auto untouched = free_bytes() / 2;
  rocksdb::Status done;
  for (auto step : {rewrite_sorted_files, empty_blob_files})
    for (auto family : families)
      if (done.ok())
        done = step(db, family, free_bytes, untouched);
  return done;
}

} // namespace parley
