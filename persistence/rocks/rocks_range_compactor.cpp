#include "persistence/rocks/rocks_range_compactor.hpp"

#include <rocksdb/db.h>
#include <rocksdb/sst_partitioner.h>

#include <algorithm>
#include <mutex>
#include <utility>

namespace parley {

namespace {

/// Sorted keys, each of which begins a new file.
using file_borders = std::vector<std::string>;

bool has_border_between(const file_borders& all, std::string_view one, std::string_view later) {
  auto next = std::upper_bound(all.begin(), all.end(), one);
  return next != all.end() && *next <= later;
}

class border_partitioner final : public rocksdb::SstPartitioner {
public:
  explicit border_partitioner(std::shared_ptr<const file_borders> borders)
      : borders_(std::move(borders)) {}

  const char* Name() const override {
    return "parley.borders";
  }

  rocksdb::PartitionerResult ShouldPartition(const rocksdb::PartitionerRequest& x) override {
    return CanDoTrivialMove(*x.prev_user_key, *x.current_user_key) ? rocksdb::kNotRequired
                                                                   : rocksdb::kRequired;
  }

  bool CanDoTrivialMove(const rocksdb::Slice& first, const rocksdb::Slice& last) override {
    return !has_border_between(*borders_, first.ToStringView(), last.ToStringView());
  }

private:
  std::shared_ptr<const file_borders> borders_;
};

/// Widens the spans to whole files of the last level, and joins those that no file lies between.
/// So no file is written twice, and deletions reach the level where they are dropped.
std::vector<key_span> in_whole_files(std::vector<key_span> spans,
                                     const std::vector<rocksdb::SstFileMetaData>& files) {
  std::ranges::sort(spans);
  std::vector<key_span> result;
  auto covered_end = files.begin();
  for (auto& x : spans) {
    auto begin =
      std::ranges::lower_bound(files, x.first, {}, &rocksdb::SstFileMetaData::largestkey);
    auto end = std::ranges::upper_bound(files, x.last, {}, &rocksdb::SstFileMetaData::smallestkey);
    if (begin < end)
      x = {std::min(x.first, begin->smallestkey), std::max(x.last, std::prev(end)->largestkey)};
    if (result.empty() || begin > covered_end)
      result.push_back(std::move(x));
    else
      result.back().last = std::max(result.back().last, x.last);
    covered_end = std::max(covered_end, end);
  }
  return result;
}

/// It only saves work, so a file that another compaction has taken is left alone.
void split_upper_files(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                       const rocksdb::ColumnFamilyMetaData& all, const file_borders& borders) {
  rocksdb::CompactionOptions how;
  how.compression = rocksdb::kDisableCompressionOption; // The family's own.
  for (size_t level = 1; level + 1 < all.levels.size(); ++level)
    for (auto& file : all.levels[level].files)
      if (has_border_between(borders, file.smallestkey, file.largestkey))
        (void)db.CompactFiles(how, family, {file.name}, static_cast<int>(level));
}

} // namespace

class range_compactor::partitioners final : public rocksdb::SstPartitionerFactory {
public:
  void use(std::shared_ptr<const file_borders> borders, int last_level) {
    std::lock_guard lock{mutex_};
    borders_ = std::move(borders);
    last_level_ = last_level;
  }

  const char* Name() const override {
    return "parley.borders";
  }

  std::unique_ptr<rocksdb::SstPartitioner>
  CreatePartitioner(const rocksdb::SstPartitioner::Context& of) const override {
    std::lock_guard lock{mutex_};
    if (!borders_ || of.output_level == last_level_)
      return nullptr;
    return std::make_unique<border_partitioner>(borders_);
  }

private:
  mutable std::mutex mutex_;
  std::shared_ptr<const file_borders> borders_;
  int last_level_ = 0;
};

range_compactor::range_compactor() : partitioners_(std::make_shared<partitioners>()) {}

std::shared_ptr<rocksdb::SstPartitionerFactory> range_compactor::factory() const {
  return partitioners_;
}

rocksdb::Status range_compactor::compact(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                         std::vector<key_span> spans) const {
  rocksdb::ColumnFamilyMetaData all;
  db.GetColumnFamilyMetaData(family, &all);
  spans = in_whole_files(std::move(spans), all.levels.back().files);
  auto borders = std::make_shared<file_borders>();
  for (auto& x : spans)
    borders->insert(borders->end(), {x.first, x.last + '\0'});
  partitioners_->use(borders, all.levels.back().level);
  split_upper_files(db, family, all, *borders);
  rocksdb::CompactRangeOptions how;
  how.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
  how.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kDisable;
  rocksdb::Status done;
  for (auto x = spans.begin(); done.ok() && x != spans.end(); ++x) {
    rocksdb::Slice first{x->first};
    rocksdb::Slice last{x->last};
    done = db.CompactRange(how, family, &first, &last);
  }
  partitioners_->use(nullptr, 0);
  return done;
}

} // namespace parley
