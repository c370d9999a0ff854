#include "persistence/rocks/rocks_purge.hpp"

#include <rocksdb/db.h>
#include <rocksdb/transaction_log.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <string>
#include <utility>

namespace parley {

namespace {

/// RocksDB gives each of its files a number of its own, and never gives one twice.
using file_numbers = std::set<uint64_t>;

uint64_t number_of_file(const std::filesystem::path& x) {
  return std::strtoull(x.filename().c_str(), nullptr, 10);
}

class rocks_purge final : public store_purge {
public:
  rocks_purge(rocksdb::DB& db, std::vector<rocksdb::ColumnFamilyHandle*> families)
      : db_(db), families_(std::move(families)), began_at_(db.GetLatestSequenceNumber()) {
    // nop
  }

  bool step(status& result) override {
    if (!flushed_ && has_older_snapshot())
      return false;
    auto done = flushed_ ? rocksdb::Status{} : flush();
    if (done.ok())
      done = look();
    if (!done.ok())
      result = {ec::storage_failed, done.ToString()};
    return !done.ok() || (old_.empty() && passing_.empty());
  }

private:
  bool has_older_snapshot() const {
    uint64_t count = 0;
    uint64_t oldest = 0;
    db_.GetIntProperty(rocksdb::DB::Properties::kNumSnapshots, &count);
    db_.GetIntProperty(rocksdb::DB::Properties::kOldestSnapshotSequence, &oldest);
    return count != 0 && oldest < began_at_;
  }

  /// A flush begins another log, unless the current one is empty.
  rocksdb::Status flush() {
    flushed_ = true;
    std::unique_ptr<rocksdb::LogFile> before;
    std::unique_ptr<rocksdb::LogFile> after;
    auto done = db_.GetCurrentWalFile(&before);
    if (done.ok())
      done = db_.Flush({}, families_);
    if (done.ok())
      done = db_.GetCurrentWalFile(&after);
    if (!done.ok())
      return done;
    logs_before_ = std::min(before->LogNumber() + 1, after->LogNumber());
    return list(old_);
  }

  rocksdb::Status look() {
    file_numbers live;
    auto done = list_live(live);
    auto is_live = [&live](uint64_t x) { return live.contains(x); };
    if (done.ok() && std::ranges::any_of(old_, is_live))
      done = rewrite();
    file_numbers there;
    if (done.ok())
      done = list(there);
    auto is_gone = [&there](uint64_t x) { return !there.contains(x); };
    std::erase_if(old_, is_gone);
    std::erase_if(passing_, [&](uint64_t x) { return is_gone(x) || is_live(x); });
    return done;
  }

  rocksdb::Status rewrite() {
    rocksdb::CompactRangeOptions all;
    all.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
    all.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kForce;
    all.blob_garbage_collection_age_cutoff = 1;
    for (auto family : families_)
      if (auto done = db_.CompactRange(all, family, nullptr, nullptr); !done.ok())
        return done;
    return list(passing_);
  }

  /// Files with rows, also those that are being deleted in steps (NUMBER.sst.trash).
  rocksdb::Status list(file_numbers& out) const {
    std::error_code error;
    for (std::filesystem::directory_iterator i{db_.GetName(), error}, end; !error && i != end;
         i.increment(error)) {
      auto number = number_of_file(i->path());
      auto is_log = i->path().filename().string().find(".log") != std::string::npos;
      if (number != 0 && (!is_log || (number < logs_before_ && !is_empty(i->path()))))
        out.insert(number);
    }
    return error ? rocksdb::Status::IOError(error.message()) : rocksdb::Status{};
  }

  /// A log from before a start stays until the next flush with rows, also if it has none itself.
  /// The size is that without the head of an encrypted file.
  bool is_empty(const std::filesystem::path& log) const {
    uint64_t bytes = 0;
    return db_.GetEnv()->GetFileSize(log.string(), &bytes).ok() && bytes == 0;
  }

  rocksdb::Status list_live(file_numbers& out) const {
    std::vector<std::string> names;
    uint64_t manifest_bytes = 0;
    auto done = db_.GetLiveFiles(names, &manifest_bytes, false);
    for (auto& name : names)
      out.insert(number_of_file(name));
    return done;
  }

  rocksdb::DB& db_;
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  rocksdb::SequenceNumber began_at_;
  bool flushed_ = false;
  uint64_t logs_before_ = 0;
  file_numbers old_;     ///< Were there after the flush: they must go.
  file_numbers passing_; ///< Were there after the rewrite: they must go, or be in use.
};

} // namespace

std::unique_ptr<store_purge> begin_rocks_purge(rocksdb::DB& db,
                                               std::vector<rocksdb::ColumnFamilyHandle*> families) {
  return std::make_unique<rocks_purge>(db, std::move(families));
}

} // namespace parley
