#include "persistence/rocks/rocks_store.hpp"

#include "persistence/data_directory.hpp"
#include "persistence/disk_space.hpp"
#include "persistence/log/logged_store.hpp"
#include "persistence/rocks/rocks_encryption.hpp"
#include "persistence/rocks/rocks_ingest.hpp"
#include "persistence/rocks/rocks_live_files.hpp"
#include "persistence/rocks/rocks_log.hpp"
#include "persistence/rocks/rocks_metrics.hpp"
#include "persistence/rocks/rocks_opening.hpp"
#include "persistence/rocks/rocks_purge.hpp"
#include "persistence/rocks/rocks_reclaiming.hpp"
#include "persistence/rocks/rocks_records.hpp"
#include "persistence/rocks/rocks_rows.hpp"
#include "persistence/rocks/rocks_shrink.hpp"
#include "persistence/rocks/rocks_tuning.hpp"
#include "persistence/rocks/rocks_wal_cache.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/record.hpp"

#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <mutex>
#include <utility>
#include <vector>

namespace parley {

namespace {

using rocksdb::Slice;

Slice slice(std::string_view x) {
  return {x.data(), x.size()};
}

std::string_view view(const Slice& x) {
  return {x.data(), x.size()};
}

class rocks_store final : public sorted_store {
public:
  rocks_store(const std::filesystem::path& dir, const rocks_options& options)
      : dir_(dir.string()), space_(dir, options.reserve_bytes), write_options_(tune_write()),
        behind_options_(tune_write_behind()) {
    auto files = options.cipher ? encrypted_env(options.cipher)->GetFileSystem()
                                : rocksdb::Env::Default()->GetFileSystem();
    env_ = rocksdb::NewCompositeEnv(
      keeping_ingested_files(without_recycled_records(with_uncached_wal(files))));
  }

  ~rocks_store() override {
    if (!db_)
      return;
    reclaiming_.end();
    rocksdb::CancelAllBackgroundWork(db_.get(), true); // Which may read by these handles.
    for (auto handle : handles_)
      db_->DestroyColumnFamilyHandle(handle);
    db_->Close();
  }

  rocksdb::Env& env() const {
    return *env_;
  }

  /// Whether the records of what is there are whole, before it is opened.
  rocksdb::Status check(const std::string& path, const rocks_options& options) const {
    auto database = tune_database(options);
    database.env = &env();
    database.info_log = no_rocks_log();
    if (locked_)
      return check_records(database, path);
    rocksdb::FileLock* lock = nullptr; // Whoever writes them would tear them for us.
    if (auto locked = env().LockFile(path + "/LOCK", &lock); !locked.ok())
      return locked;
    auto result = check_records(database, path);
    env().UnlockFile(lock);
    return result;
  }

  /// Opens the default family and those of the shards.
  rocksdb::Status open(const std::string& path, const rocks_options& options,
                       const std::vector<std::string>& names) {
    auto families = tuned(options, names);
    auto database = tune_database(options);
    database.env = &env();
    database.info_log = options.cipher ? no_rocks_log() : open_rocks_log(path + ".log");
    database.listeners = {count_into(counters_), reclaiming_.listener()};
    rocksdb::DB* db = nullptr;
    auto result = rocksdb::DB::Open(database, path, families, &handles_, &db);
    db_.reset(db);
    if (db_)
      reclaiming_.begin(*db_, handles_);
    return result;
  }

  /// As above, to read only: leaves the disk as it is. Rows of logs are in memory.
  rocksdb::Status open_to_read(const std::string& path, const rocks_options& options,
                               const std::vector<std::string>& names) {
    auto database = tune_database(options);
    database.env = &env();
    database.info_log = no_rocks_log();
    database.create_if_missing = false;
    rocksdb::DB* db = nullptr;
    auto result =
      rocksdb::DB::OpenForReadOnly(database, path, tuned(options, names), &handles_, &db);
    db_.reset(db);
    return result;
  }

  /// Keeps nodes out for as long as it lives.
  status lock_to_read() {
    auto taken = lock_.take(dir_);
    locked_ = taken.ok();
    return taken;
  }

  /// Checks that this program may use what was opened. A new one is marked with the first format
  /// that nodes of a cluster may share.
  status check_format(bool may_be_new) {
    bool marked = false;
    if (auto fits = parley::check_format(*this, dir_, marked); marked || !fits.ok())
      return fits;
    if (!may_be_new || !is_empty())
      return {ec::storage_failed, "data directory " + dir_ + " holds no Parley store"};
    effect mark;
    mark.put(keys::format(), record::encode(record::counter{record::format_released}));
    return commit({&mark, 1}, write_options_);
  }

  status write(std::span<const effect> batch, space from) override {
    if (auto fine = recover(); !fine.ok())
      return fine;
    auto admitted = admit(batch, from);
    return admitted.ok() ? commit(batch, write_options_) : admitted;
  }

  status admit(std::span<const effect> batch, space from) const override {
    uint64_t bytes = 0;
    for (auto& change : batch)
      bytes += change.bytes + change.rows.size() * key::capacity;
    return has_space_for(bytes) || from == space::reserve ? status{} : no_space();
  }

  status flush_all() const override {
    auto done = db_->Flush({}, handles_);
    return done.ok() ? status{} : failed(done);
  }

  /// After an error no compaction runs, and the ingestion is to meet that error.
  bool is_behind() const override {
    auto unmerged = [this](rocksdb::ColumnFamilyHandle* family) {
      std::string count;
      db_->GetProperty(family, rocksdb::DB::Properties::kNumFilesAtLevelPrefix + "0", &count);
      return std::strtoull(count.c_str(), nullptr, 10) >= limits::unmerged_files;
    };
    return counters_->errors == errors_met_ && std::ranges::any_of(handles_, unmerged);
  }

  status ingest(const tail& changes, const std::filesystem::path& scratch) override {
    tune_thread();
    uint64_t errors = counters_->errors;
#if ROCKSDB_MAJOR < 9 // Its Resume() leaves a flag set, on which an ingestion aborts the process.
    if (counters_->was_stopped)
      return {ec::storage_failed, "the disk was completely full: free space, and restart the node"};
#endif
    auto done = errors != errors_met_ ? db_->Resume() : rocksdb::Status{};
    uint64_t bytes = 0;
    if (done.ok()) {
      errors_met_ = errors;
      done =
        ingest_tail(*db_, [this](const key& x) { return family_of(x); }, changes, scratch, bytes);
    }
    if (!done.ok())
      return failed(done);
    ++counters_->flushes;
    counters_->flushed_bytes += bytes;
    return {};
  }

  status write_behind(std::span<const effect> batch) override {
    auto fine = recover();
    return fine.ok() ? commit(batch, behind_options_) : fine;
  }

  status get(const key& at, const visitor& visit) const override {
    return get(rocksdb::ReadOptions{}, at, visit);
  }

  status scan(const key_range& range, const visitor& visit) const override {
    return scan(rocksdb::ReadOptions{}, range, visit);
  }

  status last(const key_range& range, const visitor& visit) const override {
    return last(rocksdb::ReadOptions{}, range, visit);
  }

  status get_durable(const key& at, const visitor& visit) const override {
    rocksdb::ReadOptions options;
    options.read_tier = rocksdb::kPersistedTier;
    return get(options, at, visit);
  }

  bool has_space() const override {
    return has_space_for(0);
  }

  uint64_t spare_bytes() const override {
    return space_.ask_spare();
  }

  status condition() const override {
    {
      std::lock_guard lock{poison_mutex_};
      if (!poison_.ok())
        return poison_;
    }
    return has_space() ? status{} : no_space();
  }

  void flush(group_id group) const override {
    rocksdb::FlushOptions options;
    options.wait = false;
    options.allow_write_stall = true; // Or this would wait.
    (void)db_->Flush(options, family_of(keys::everything(group).from));
  }

  std::unique_ptr<const row_view> snapshot() const override;
  std::unique_ptr<const row_view> cached_view() const override;

  status get(const rocksdb::ReadOptions& options, const key& at, const visitor& visit) const {
    rocksdb::PinnableSlice value;
    auto result = db_->Get(options, family_of(at), slice(at.bytes()), &value);
    // If a table file is not open, RocksDB returns OK and an empty value for a key that may exist
    // (facebook/rocksdb#12443). No stored row is empty.
    if (result.ok() && value.empty() && options.read_tier == rocksdb::kBlockCacheTier)
      result = rocksdb::Status::Incomplete();
    if (result.ok())
      presenter{visit}(at.bytes(), view(value));
    return result.IsNotFound() ? status{} : status_of_read(result);
  }

  status scan(const rocksdb::ReadOptions& options, const key_range& range,
              const visitor& visit) const {
    auto end = slice(range.to.bytes());
    auto i = iterate(options, range, &end);
    presenter show{visit};
    for (i->Seek(slice(range.from.bytes())); i->Valid(); i->Next())
      if (!show(view(i->key()), view(i->value())))
        break;
    return status_of_read(i->status());
  }

  status last(const rocksdb::ReadOptions& options, const key_range& range,
              const visitor& visit) const {
    auto i = iterate(options, range, nullptr);
    auto end = last_in(range);
    i->SeekForPrev(slice(end.bytes()));
    if (i->Valid() && view(i->key()) == range.to.bytes())
      i->Prev();
    if (i->Valid() && view(i->key()) >= range.from.bytes())
      presenter{visit}(view(i->key()), view(i->value()));
    return status_of_read(i->status());
  }

  rocks_metrics metrics() const override {
    auto sum = [this](const std::string& property) {
      uint64_t value = 0;
      db_->GetAggregatedIntProperty(property, &value);
      return value;
    };
    uint64_t cached = 0; // One cache for all: not a sum.
    db_->GetIntProperty(rocksdb::DB::Properties::kBlockCacheUsage, &cached);
    return {counters_->flushes,
            counters_->flushed_bytes,
            counters_->compactions,
            counters_->compacted_bytes,
            counters_->stalls,
            counters_->errors,
            sum(rocksdb::DB::Properties::kCurSizeAllMemTables),
            cached,
            sum(rocksdb::DB::Properties::kTotalSstFilesSize)
              + sum(rocksdb::DB::Properties::kTotalBlobFileSize),
            space_.ask().bytes,
            space_.ask().files};
  }

  status compact() const override {
    rocksdb::CompactRangeOptions everything;
    everything.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kForce;
    everything.blob_garbage_collection_age_cutoff = 1;
    for (auto family : handles_)
      if (auto done = db_->CompactRange(everything, family, nullptr, nullptr); !done.ok())
        return failed(done);
    return {};
  }

  status shrink() const override {
    auto held = reclaiming_.hold_options();
    auto done = rewrite_each_file(*db_, handles_, [this] { return space_.ask().bytes; });
    return done.ok() ? status{} : failed(done);
  }

  uint64_t failures() const override {
    return failures_;
  }

  std::unique_ptr<store_purge> begin_purge() const override {
    return begin_rocks_purge({*db_, handles_, compactor_, reclaiming_, blobs_}, false);
  }

  std::unique_ptr<store_purge> begin_full_purge() const override {
    return begin_rocks_purge({*db_, handles_, compactor_, reclaiming_, blobs_}, true);
  }

  status list_files(std::unique_ptr<live_files>& out) const override {
    auto done = db_->Flush({}, handles_); // So that little is in logs.
    if (done.ok())
      done = list_live_files(*db_, out);
    return done.ok() ? status{} : failed(done);
  }

private:
  std::vector<rocksdb::ColumnFamilyDescriptor> tuned(const rocks_options& options,
                                                     const std::vector<std::string>& names) const {
    std::vector<rocksdb::ColumnFamilyDescriptor> families;
    auto rows = tune_rows(options, names.size() - 1);
    rows.compaction_filter_factory = reclaiming_.factory();
    rows.sst_partitioner_factory = compactor_.factory();
    families.reserve(names.size());
    for (auto& name : names)
      families.emplace_back(name, rows);
    tune_log(options, families[0].options);
    return families;
  }

  status status_of_read(const rocksdb::Status& x) const {
    if (x.IsIncomplete()) // Only in cached_view().
      return {ec::retry, "the rows are not in memory"};
    return x.ok() ? status{} : failed(x);
  }

  /// Damage comes with the name of the file, and what to do.
  status failed(const rocksdb::Status& why) const {
    if (why.IsNoSpace())
      return {ec::storage_full, "the disk is full"};
    if (why.IsCorruption() || why.IsIOError())
      ++failures_;
    if (why.IsCorruption())
      return explain_failure(dir_, names_a_file(why) ? why : damage_that_is_there(why));
    return why.IsPathNotFound() ? explain_failure(dir_, why)
                                : status{ec::storage_failed, why.ToString()};
  }

  /// Of large rows RocksDB says what is wrong and not where, so all files are looked
  /// through, once.
  rocksdb::Status damage_that_is_there(const rocksdb::Status& why) const {
    std::lock_guard lock{damage_mutex_};
    if (damage_.ok())
      damage_ = db_->VerifyFileChecksums({});
    return damage_.ok() ? why : damage_;
  }

  /// What must be flushed together is in one family: the rows of a shard, and
  /// what says how new they are. Raft's log is not with them.
  rocksdb::ColumnFamilyHandle* family_of(const key& at) const {
    auto shard = at.bytes().empty() || keys::tells_of_rows(at)
                   ? keys::group_of(at).value
                   : static_cast<uint8_t>(at.bytes()[0]);
    auto count = handles_.size() - 1;
    return handles_[shard < shard_count ? 1 + shard * count / shard_count : 0];
  }

  std::unique_ptr<rocksdb::Iterator> iterate(rocksdb::ReadOptions options, const key_range& range,
                                             const Slice* end) const {
    options.iterate_upper_bound = end;
    options.prefix_same_as_start = within_owner(range);
    options.total_order_seek = !options.prefix_same_as_start;
    return std::unique_ptr<rocksdb::Iterator>{db_->NewIterator(options, family_of(range.from))};
  }

  bool has_space_for(uint64_t bytes) const {
    std::lock_guard lock{space_mutex_};
    return space_.allows(bytes);
  }

  status no_space() const {
    auto files = space_.ask().files;
    return {ec::storage_full, files < limits::disk_reserve_files
                                ? "the disk has nearly no room for new files (inodes)"
                                : "the disk is nearly full"};
  }

  /// After a write that failed. If only room was missing, RocksDB goes on once there is some:
  /// it flushes all rows in memory to new files, and with them whatever a log may lack. After
  /// any other error, above all of a sync, nobody knows what the disk has.
  status recover() {
    if (poison_.code != ec::storage_full)
      return poison_;
    if (has_space_for(0) && db_->Resume().ok())
      poison({});
    return poison_;
  }

  void poison(status why) {
    std::lock_guard lock{poison_mutex_};
    poison_ = std::move(why);
  }

  bool is_empty() const {
    return std::all_of(handles_.begin(), handles_.end(), [this](auto handle) {
      std::unique_ptr<rocksdb::Iterator> i{db_->NewIterator({}, handle)};
      i->SeekToFirst();
      return !i->Valid() && i->status().ok();
    });
  }

  status commit(std::span<const effect> batch, const rocksdb::WriteOptions& how) {
    tune_thread();
    batch_.Clear();
    rocksdb::Status result;
    for (auto& change : batch) {
      for (auto& range : change.cleared) {
        result = batch_.DeleteRange(family_of(range.from), slice(range.from.bytes()),
                                    slice(range.to.bytes()));
        if (!result.ok())
          return failed(result);
      }
      for (auto& [at, value] : change.rows) {
        auto name = slice(at.bytes());
        result = value.empty() ? batch_.Delete(family_of(at), name)
                               : batch_.Put(family_of(at), name, slice(value.bytes()));
        if (!result.ok())
          return failed(result);
      }
    }
    result = db_->Write(how, &batch_);
    if (result.ok())
      return {};
    auto why = failed(result);
    poison(why);
    return {ec::storage_failed, why.text};
  }

  std::string dir_;
  reading_lock lock_;
  bool locked_ = false; ///< To read. Locked once more, it would be free afterwards (fcntl(2)).
  reclaiming reclaiming_;
  range_compactor compactor_;
  mutable blob_search blobs_;
  std::shared_ptr<rocks_counters> counters_ = std::make_shared<rocks_counters>();
  mutable std::atomic<uint64_t> failures_{0};
  uint64_t errors_met_ = 0; ///< Errors in the background from which an ingestion has resumed.
  std::unique_ptr<rocksdb::Env> env_;
  std::unique_ptr<rocksdb::DB> db_;
  std::vector<rocksdb::ColumnFamilyHandle*> handles_; ///< Default, then rows.
  mutable std::mutex space_mutex_;
  mutable disk_space space_;
  rocksdb::WriteOptions write_options_;
  rocksdb::WriteOptions behind_options_;
  rocksdb::WriteBatch batch_;       ///< Keeps its memory from write to write.
  mutable std::mutex poison_mutex_; ///< For those who do not write.
  status poison_;                   ///< Why every later write fails.
  mutable std::mutex damage_mutex_;
  mutable rocksdb::Status damage_; ///< The first that was found in a file.
};

/// Reads a rocks_store with these options. It owns their snapshot, if they have one.
class rocks_view final : public row_view {
public:
  rocks_view(const rocks_store& rows, rocksdb::DB& db, rocksdb::ReadOptions options)
      : rows_(rows), db_(db), options_(std::move(options)) {
    // nop
  }

  ~rocks_view() override {
    if (options_.snapshot != nullptr)
      db_.ReleaseSnapshot(options_.snapshot);
  }

  status get(const key& at, const visitor& visit) const override {
    return rows_.get(options_, at, visit);
  }

  status scan(const key_range& range, const visitor& visit) const override {
    return rows_.scan(options_, range, visit);
  }

  status last(const key_range& range, const visitor& visit) const override {
    return rows_.last(options_, range, visit);
  }

private:
  const rocks_store& rows_;
  rocksdb::DB& db_;
  rocksdb::ReadOptions options_;
};

std::unique_ptr<const row_view> rocks_store::snapshot() const {
  rocksdb::ReadOptions options;
  options.snapshot = db_->GetSnapshot();
  return std::make_unique<rocks_view>(*this, *db_, options);
}

std::unique_ptr<const row_view> rocks_store::cached_view() const {
  rocksdb::ReadOptions options;
  options.read_tier = rocksdb::kBlockCacheTier;
  options.background_purge_on_iterator_cleanup = true;
  options.max_skippable_internal_keys = limits::cached_read_skips;
  return std::make_unique<rocks_view>(*this, *db_, options);
}

using way_to_open = rocksdb::Status (rocks_store::*)(const std::string& path, const rocks_options&,
                                                     const std::vector<std::string>& families);

/// Records are checked before, and all families are opened that are there.
status open_checked(rocks_store& rows, const std::filesystem::path& dir,
                    const rocks_options& options, way_to_open open) {
  auto path = rocksdb_directory(dir).string();
  if (std::filesystem::exists(path + "/CURRENT"))
    if (auto whole = rows.check(path, options); !whole.ok())
      return explain_failure(dir.string(), whole);
  std::vector<std::string> names;
  if (auto known = find_families(dir.string(), path, options, rows.env(), names); !known.ok())
    return known;
  auto opened = (rows.*open)(path, options, names);
  return opened.ok() ? status{} : explain_failure(dir.string(), opened);
}

} // namespace

rocks_metrics metrics_of(const store& rows) {
  auto known = dynamic_cast<const disk_store*>(&rows);
  return known ? known->metrics() : rocks_metrics{};
}

status compact(const store& rows) {
  auto known = dynamic_cast<const disk_store*>(&rows);
  return known ? known->compact() : status{};
}

status shrink(const store& rows) {
  auto known = dynamic_cast<const disk_store*>(&rows);
  return known ? known->shrink() : status{};
}

uint64_t failures_of(const store& rows) {
  auto known = dynamic_cast<const disk_store*>(&rows);
  return known ? known->failures() : 0;
}

std::unique_ptr<store_purge> begin_purge(const store& rows) {
  auto known = dynamic_cast<const disk_store*>(&rows);
  return known ? known->begin_purge() : nullptr;
}

status list_files(const store& rows, std::unique_ptr<live_files>& out) {
  auto known = dynamic_cast<const disk_store*>(&rows);
  return known ? known->list_files(out) : status{ec::unsupported, "this store has no files"};
}

status open_to_read(const std::filesystem::path& dir, const rocks_options& options,
                    std::unique_ptr<const row_view>& out) {
  std::error_code error;
  if (!std::filesystem::exists(rocksdb_directory(dir) / "CURRENT", error))
    return {ec::storage_failed,
            "data directory " + dir.string()
              + (error ? " cannot be read: " + error.message() : " holds no Parley store")};
  auto result = std::make_unique<rocks_store>(dir, options);
  if (auto free = result->lock_to_read(); !free.ok())
    return free;
  if (auto opened = open_checked(*result, dir, options, &rocks_store::open_to_read); !opened.ok())
    return opened;
  if (auto fits = result->check_format(false); !fits.ok())
    return fits;
  return open_logged_rows(dir, options, std::move(result), out);
}

status open_rocks_store(const std::filesystem::path& dir, const rocks_options& options,
                        std::unique_ptr<store>& out) {
  if (auto ready = prepare_data_directory(dir); !ready.ok())
    return ready;
  auto result = std::make_unique<rocks_store>(dir, options);
  if (auto opened = open_checked(*result, dir, options, &rocks_store::open); !opened.ok())
    return opened;
  if (auto fits = result->check_format(true); !fits.ok())
    return fits;
  return open_logged_store(dir, options, std::move(result), out);
}

} // namespace parley
