#include "persistence/rocks/rocks_tuning.hpp"

#include "persistence/flush_pace.hpp"
#include "persistence/rocks/rocks_log.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/env.h>
#include <rocksdb/file_checksum.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/options.h>
#include <rocksdb/perf_level.h>
#include <rocksdb/rate_limiter.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/sst_file_manager.h>
#include <rocksdb/table.h>

#include <algorithm>
#include <mutex>
#include <thread>

namespace parley {

namespace {

/// The owners of messages only. Each hint costs some 300 bytes of memory, so
/// they are kept where they help most.
class message_owner final : public rocksdb::SliceTransform {
public:
  const char* Name() const override {
    return "parley.message-owner";
  }

  rocksdb::Slice Transform(const rocksdb::Slice& key) const override {
    return {key.data(), owner_bytes};
  }

  bool InDomain(const rocksdb::Slice& key) const override {
    return key.size() > owner_bytes && key[1] == 't';
  }
};

/// RocksDB's own limiters would cap what a node can write.
class paced_flushes final : public rocksdb::RateLimiter {
public:
  using RateLimiter::Request;

  /// Flushes have IO_HIGH, unless writes wait for them.
  void Request(int64_t bytes, rocksdb::Env::IOPriority priority, rocksdb::Statistics*) override {
    if (priority != rocksdb::Env::IO_HIGH)
      return;
    std::lock_guard lock{mutex_};
    auto now = std::chrono::steady_clock::now().time_since_epoch();
    std::this_thread::sleep_for(pace_.pause_before(bytes, now));
  }

  int64_t GetSingleBurstBytes() const override {
    return 1 << 20;
  }

  // It has no rate, and counts nothing.

  void SetBytesPerSecond(int64_t) override {}

  int64_t GetBytesPerSecond() const override {
    return 0;
  }

  int64_t GetTotalBytesThrough(rocksdb::Env::IOPriority) const override {
    return 0;
  }

  int64_t GetTotalRequests(rocksdb::Env::IOPriority) const override {
    return 0;
  }

private:
  std::mutex mutex_;
  flush_pace pace_;
};

/// Where the file system discards what is freed, a large file that goes at once holds up syncs.
rocksdb::SstFileManager* deleting_in_steps() {
  constexpr int64_t bytes_per_second = 256 << 20;
  constexpr uint64_t step_bytes = 4 << 20;
  constexpr double share_that_may_wait = 0.25; // Of the store. More is deleted at once.
  return rocksdb::NewSstFileManager(rocksdb::Env::Default(), no_rocks_log(), "", bytes_per_second,
                                    true, nullptr, share_that_may_wait, step_bytes);
}

} // namespace

rocksdb::DBOptions tune_database(const rocks_options& options) {
  rocksdb::DBOptions x;
  x.create_if_missing = true;
  x.create_missing_column_families = true;

  // The log: what is torn at its end was never acknowledged, whichever pages of it are
  // there. That it is the end is known by then (rocks_records.hpp).
  x.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  x.track_and_verify_wals_in_manifest = true;
  // RocksDB would take 70 MiB for its log, which has a few rows until the store's own log begins.
  x.allow_fallocate = false;
  x.max_total_wal_size = options.log_bytes;
  x.recycle_log_file_num = 0; // What an encrypted file had held would be noise at its end.

  // One writer, so there is nobody to share a memtable or a pipeline with.
  x.allow_concurrent_memtable_write = false;
  x.enable_write_thread_adaptive_yield = false;

  // Background work must not delay syncs: little at once, deleted late and
  // written out steadily. Its threads are scheduled like all others: with less
  // it falls behind on busy cores, until writes wait for it.
  x.max_background_jobs = 2;
  x.avoid_unnecessary_blocking_io = true;
  x.bytes_per_sync = 1 << 20;
  x.rate_limiter = std::make_shared<paced_flushes>();
  x.sst_file_manager.reset(deleting_in_steps());

  // Of every file that was written, so that it can be told which one is damaged.
  x.file_checksum_gen_factory = rocksdb::GetFileChecksumGenCrc32cFactory();

  // The kernel reads ahead for copies, which would wait for the disk at each large row.
  x.advise_random_on_open = false;

  x.max_open_files = options.open_files;
  x.stats_dump_period_sec = 0;
  x.stats_persist_period_sec = 0;
  return x;
}

rocksdb::ColumnFamilyOptions tune_rows(const rocks_options& options, size_t families) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = rocksdb::NewLRUCache(options.cache_bytes);
  table.cache_index_and_filter_blocks = true;
  table.cache_index_and_filter_blocks_with_high_priority = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  table.whole_key_filtering = false; // Owners are few, rows are many.
  table.block_size = 16 << 10;
  table.format_version = 5;

  // Indexes and filters in small parts, so that the cache can hold those that
  // are in use and drop the others.
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  table.metadata_block_size = 4 << 10;

  // Reading an owner's last row depends on this. Before RocksDB 9.5, a part of a filter without
  // whole keys lacks the last owner of the part before it. SeekForPrev behind that owner's rows
  // would ask the later part, and find nothing. A shortened separator lies behind all keys that
  // the owner can have, so the earlier part is asked.
  table.index_shortening = rocksdb::BlockBasedTableOptions::IndexShorteningMode::kShortenSeparators;

  rocksdb::ColumnFamilyOptions x;
  x.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  x.prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(owner_bytes));

  // A conversation's messages come in order: start where the last one went.
  x.memtable_insert_with_hint_prefix_extractor = std::make_shared<message_owner>();

  // Small arenas, so that a family with little in it holds little.
  x.write_buffer_size = options.memtable_bytes / families;
  x.arena_block_size = std::min<size_t>(128 << 10, x.write_buffer_size / 8);
  x.max_write_buffer_number = 4;

  // Records are full of zeroes. ZSTD at the bottom would save some 6% more bytes
  // for some 10% more CPU.
  x.compression = rocksdb::kLZ4Compression;

  // What was flushed is soon merged, and packed then; until then it is few files.
  x.compression_per_level = {rocksdb::kNoCompression, rocksdb::kLZ4Compression};
  x.level_compaction_dynamic_level_bytes = true;

  // A purge rewrites the first level, and a few files of each other one. So these are small, and
  // files grow with the store: the last level has files of 8 MiB at 1 GB, and of 64 MiB at 1 TB.
  x.max_bytes_for_level_base = 32 << 20;
  x.target_file_size_base = 2 << 20;
  x.target_file_size_multiplier = 2;

  // Large rows, of which most are of messages, stay where they were flushed to, and
  // compactions move their keys alone (docs/decisions/0027).
  x.enable_blob_files = true;
  x.min_blob_size = 1 << 10;
  x.blob_file_size = 4 << 20; // A purge rewrites each file that has an erased row.
  x.blob_compression_type = rocksdb::kLZ4Compression;
  x.enable_blob_garbage_collection = true;
  x.blob_garbage_collection_age_cutoff = 0; // Until there is some.
  x.blob_garbage_collection_force_threshold = 0.5;
  return x;
}

void tune_log(const rocks_options& options, rocksdb::ColumnFamilyOptions& x) {
  x.prefix_extractor.reset(); // Its keys have no owner.
  x.compaction_filter_factory.reset();
  x.sst_partitioner_factory.reset();
  x.max_bytes_for_level_base = 256 << 20;
  x.target_file_size_base = 64 << 20;
  x.blob_file_size = 256 << 20;
  x.blob_compression_type = rocksdb::kNoCompression; // Entries are packed already.

  // Flushed later than the rows, Raft's log is mostly cut by then.
  x.write_buffer_size = options.memtable_bytes;
}

std::unordered_map<std::string, std::string> move_large_rows(bool yes) {
  return {{"blob_garbage_collection_age_cutoff", yes ? "0.25" : "0"}};
}

rocksdb::WriteOptions tune_write() {
  rocksdb::WriteOptions x;
  x.sync = true;
  return x;
}

rocksdb::WriteOptions tune_write_behind() {
  rocksdb::WriteOptions x;
  x.disableWAL = true;
  return x;
}

void tune_thread() {
  rocksdb::SetPerfLevel(rocksdb::PerfLevel::kDisable);
}

} // namespace parley
