#include "persistence/rocks/rocks_purge.hpp"

#include "persistence/rocks/rocks_tuning.hpp"
#include "schema/limits/operators.hpp"

#include <rocksdb/db.h>
#include <rocksdb/transaction_log.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>

namespace parley {

namespace {

/// RocksDB gives each of its files a number of its own, and never gives one twice.
using file_numbers = std::set<uint64_t>;

uint64_t number_of_file(const std::filesystem::path& x) {
  return std::strtoull(x.filename().c_str(), nullptr, 10);
}

/// After so many attempts to empty single blob files, all files are rewritten.
constexpr unsigned relocation_attempts = 3;

std::vector<key_span> joined(std::vector<key_span> spans) {
  std::ranges::sort(spans);
  std::vector<key_span> result;
  for (auto& x : spans)
    if (result.empty() || x.first > result.back().last)
      result.push_back(std::move(x));
    else
      result.back().last = std::max(result.back().last, x.last);
  return result;
}

class rocks_purge final : public store_purge {
public:
  /// What the notes are about was written before `began_at_`.
  rocks_purge(purged_store of, bool all)
      : of_(std::move(of)), db_(of_.db), all_(all), read_(all ? rocksdb::Status{} : read_notes()),
        began_at_(db_.GetLatestSequenceNumber()) {}

  bool step(status& result) override {
    if (!flushed_ && has_older_snapshot())
      return false;
    auto done = flushed_ || !read_.ok() ? read_ : begin();
    if (done.ok())
      done = look();
    auto is_over = old_.empty() && passing_.empty();
    if (done.ok() && is_over)
      done = delete_notes();
    if (!done.ok())
      result = {ec::storage_failed, done.ToString()};
    return !done.ok() || is_over;
  }

private:
  std::span<rocksdb::ColumnFamilyHandle* const> row_families() const {
    return std::span{of_.families}.subspan(1);
  }

  bool has_older_snapshot() const {
    uint64_t count = 0;
    uint64_t oldest = 0;
    db_.GetIntProperty(rocksdb::DB::Properties::kNumSnapshots, &count);
    db_.GetIntProperty(rocksdb::DB::Properties::kOldestSnapshotSequence, &oldest);
    return count != 0 && oldest < began_at_;
  }

  /// With many notes in a shard, their ranges would cover it anyway.
  rocksdb::Status read_notes() {
    auto range = keys::purge_notes();
    std::array<size_t, shard_count> counts{};
    std::unique_ptr<rocksdb::Iterator> i{db_.NewIterator({}, of_.families.front())};
    for (i->Seek(range.from.bytes()); i->Valid() && i->key().starts_with(range.from.bytes());
         i->Next()) {
      auto ranges = keys::ranges_of_purge_note(notes_.emplace_back(i->key().ToString()));
      all_ = all_ || ranges.front().from == key{};
      if (all_)
        continue;
      auto shard = keys::group_of(ranges.front().from);
      if (auto count = ++counts[shard.value]; count >= limits::purge_notes_per_shard)
        ranges.assign(count == limits::purge_notes_per_shard ? 1 : 0, keys::everything(shard));
      for (auto& x : ranges)
        spans_.push_back({std::string{x.from.bytes()}, std::string{x.to.bytes()}});
    }
    spans_ = joined(std::move(spans_));
    return i->status();
  }

  /// If a crash undoes it, the next purge does the same work again.
  rocksdb::Status delete_notes() {
    rocksdb::WriteBatch batch;
    for (auto& note : notes_)
      if (auto added = batch.Delete(of_.families.front(), note); !added.ok())
        return added;
    if (notes_.empty())
      return {};
    auto done = db_.Write(tune_write_behind(), &batch);
    return done.ok() ? db_.Flush({}, of_.families.front()) : done;
  }

  rocksdb::Status begin() {
    auto done = flush();
    if (!done.ok() || all_)
      return done;
    note_files_of_raft_log();
    for (auto family : row_families()) {
      if (done.ok())
        done = of_.compactor.compact(db_, family, spans_);
      if (done.ok() && !spans_.empty())
        done = of_.blobs.find(db_, family, spans_, blob_files_[family]);
      for (auto& [number, keys] : blob_files_[family])
        old_.insert(number);
    }
    return done.ok() ? rewrite() : done;
  }

  void note_files_of_raft_log() {
    rocksdb::ColumnFamilyMetaData all;
    db_.GetColumnFamilyMetaData(of_.families.front(), &all);
    for (auto& level : all.levels)
      for (auto& file : level.files)
        old_.insert(file.file_number);
    for (auto& file : all.blob_files)
      old_.insert(file.blob_file_number);
  }

  /// A flush begins another log, unless the current one is empty.
  rocksdb::Status flush() {
    flushed_ = true;
    std::unique_ptr<rocksdb::LogFile> before;
    std::unique_ptr<rocksdb::LogFile> after;
    auto done = db_.GetCurrentWalFile(&before);
    if (done.ok())
      done = db_.Flush({}, of_.families);
    if (done.ok())
      done = db_.GetCurrentWalFile(&after);
    if (!done.ok())
      return done;
    logs_before_ = std::min(before->LogNumber() + 1, after->LogNumber());
    return all_ ? list(old_) : rocksdb::Status{};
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
    all_ = all_ || attempts_++ == relocation_attempts;
    rocksdb::CompactRangeOptions whole;
    whole.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
    whole.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kForce;
    whole.blob_garbage_collection_age_cutoff = 1;
    for (auto family : of_.families)
      if (auto done = all_ || family == of_.families.front()
                        ? db_.CompactRange(whole, family, nullptr, nullptr)
                        : empty_blob_files(family);
          !done.ok())
        return done;
    return list(passing_);
  }

  /// RocksDB deletes a blob file when no row refers to it.
  rocksdb::Status empty_blob_files(rocksdb::ColumnFamilyHandle* family) {
    auto moving = std::make_shared<reclaiming::key_set>();
    for (auto& [number, keys] : blob_files_[family])
      if (old_.contains(number))
        moving->insert(keys.begin(), keys.end());
    std::vector<key_span> rows;
    for (auto& x : *moving)
      rows.push_back({x, x});
    of_.filter.relocate(std::move(moving));
    auto done = of_.compactor.compact(db_, family, std::move(rows));
    of_.filter.relocate(nullptr);
    return done;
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

  purged_store of_;
  rocksdb::DB& db_;
  bool all_;
  std::vector<std::string> notes_;
  std::vector<key_span> spans_;
  rocksdb::Status read_; ///< Of the notes.
  rocksdb::SequenceNumber began_at_;
  bool flushed_ = false;
  unsigned attempts_ = 0;
  uint64_t logs_before_ = 0;
  std::map<rocksdb::ColumnFamilyHandle*, blob_search::found_files> blob_files_;
  file_numbers old_;     ///< They may have erased values, and must go.
  file_numbers passing_; ///< Were there after the rewrite: they must go, or be in use.
};

} // namespace

std::unique_ptr<store_purge> begin_rocks_purge(purged_store of, bool all) {
  return std::make_unique<rocks_purge>(std::move(of), all);
}

} // namespace parley
