#include "persistence/rocks/rocks_reclaiming.hpp"

#include "persistence/reclaiming.hpp"
#include "persistence/rocks/rocks_tuning.hpp"
#include "schema/keys.hpp"
#include "schema/record.hpp"
#include "schema/text/utc.hpp"

#include <rocksdb/compaction_filter.h>
#include <rocksdb/db.h>
#include <rocksdb/listener.h>

#include <condition_variable>
#include <map>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace parley {

namespace {

/// Looks at rows in the order of their keys, one conversation after the other; one for
/// each compaction.
class filter final : public rocksdb::CompactionFilter {
public:
  filter(rocksdb::DB& db, rocksdb::ColumnFamilyHandle& family,
         std::shared_ptr<const reclaiming::key_set> moving)
      : db_(db), family_(family), moving_(std::move(moving)), today_(day_of(wall_clock())) {
    // nop
  }

  const char* Name() const override {
    return "parley.reclaiming";
  }

  /// Of rows that stand in files of their own: most stay without being read.
  Decision FilterBlobByKey(int, const rocksdb::Slice& key, std::string*,
                           std::string*) const override {
    return may_go(key.ToStringView()) || moves(key) ? Decision::kUndetermined : Decision::kKeep;
  }

  bool Filter(int, const rocksdb::Slice& key, const rocksdb::Slice& value, std::string* new_value,
              bool* is_changed) const override {
    if (moves(key)) { // A changed value is written anew.
      new_value->assign(value.data(), value.size());
      *is_changed = true;
      return false;
    }
    return is_outdated(key.ToStringView(), today_)
           || (may_go(key.ToStringView())
               && is_reclaimable(key.ToStringView(), aligned(value), reclaimed_));
  }

private:
  bool moves(const rocksdb::Slice& key) const {
    return moving_ && moving_->contains(key.ToStringView());
  }

  /// Whether it is of something that its conversation let go, in part at least.
  bool may_go(std::string_view key) const {
    auto at = keys::place_of(key);
    if (!at)
      return false;
    if (at->conversation != known_)
      look_up(at->conversation);
    return at->seq < reclaimed_;
  }

  void look_up(conversation_id x) const {
    known_ = x;
    reclaimed_ = 0;
    auto at = keys::reclaimed(x);
    rocksdb::PinnableSlice found;
    if (!db_.Get({}, &family_, {at.bytes().data(), at.bytes().size()}, &found).ok())
      return;
    if (auto counter = record::decode<record::counter>(aligned(found)); counter && !has_snapshot())
      reclaimed_ = counter->value;
  }

  /// A filter also drops what snapshots see, and one may be from before the room let its rows go.
  bool has_snapshot() const {
    uint64_t count = 0;
    db_.GetIntProperty(rocksdb::DB::Properties::kNumSnapshots, &count);
    return count != 0;
  }

  std::string_view aligned(const rocksdb::Slice& x) const {
    copy_ = frame{x.ToStringView()};
    return copy_.bytes();
  }

  rocksdb::DB& db_;
  rocksdb::ColumnFamilyHandle& family_;
  std::shared_ptr<const reclaiming::key_set> moving_;
  day_t today_;
  mutable conversation_id known_;
  mutable seq_t reclaimed_ = 0;
  mutable frame copy_;
};

} // namespace

class reclaiming::filters final : public rocksdb::CompactionFilterFactory {
public:
  void use(rocksdb::DB* db, std::vector<rocksdb::ColumnFamilyHandle*> families) {
    std::lock_guard lock{mutex_};
    db_ = db;
    families_ = std::move(families);
  }

  void relocate(std::shared_ptr<const key_set> keys) {
    std::lock_guard lock{mutex_};
    moving_ = std::move(keys);
  }

  const char* Name() const override {
    return "parley.reclaiming";
  }

  std::unique_ptr<rocksdb::CompactionFilter>
  CreateCompactionFilter(const rocksdb::CompactionFilter::Context& of) override {
    std::lock_guard lock{mutex_};
    for (auto family : families_)
      if (family->GetID() == of.column_family_id)
        return std::make_unique<filter>(*db_, *family, moving_);
    return nullptr;
  }

private:
  std::mutex mutex_;
  rocksdb::DB* db_ = nullptr;
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  std::shared_ptr<const key_set> moving_;
};

/// Looks at how much of the files of large rows is holes whenever that may have changed. A
/// thread of its own does: RocksDB changes options in the writers' turn, and a writer that
/// waits for a flush would wait for the listener that tells of it.
class reclaiming::holes final : public rocksdb::EventListener {
public:
  void begin(rocksdb::DB& db, std::vector<rocksdb::ColumnFamilyHandle*> families) {
    watcher_ = std::jthread{[this, db = &db, families = std::move(families)](
                              const std::stop_token& ended) { watch(ended, *db, families); }};
  }

  void end() {
    watcher_ = {};
  }

  std::unique_lock<std::mutex> hold_options() {
    return std::unique_lock{options_mutex_};
  }

  void OnFlushCompleted(rocksdb::DB*, const rocksdb::FlushJobInfo&) override {
    note_change();
  }

  void OnCompactionCompleted(rocksdb::DB*, const rocksdb::CompactionJobInfo&) override {
    note_change();
  }

private:
  void note_change() {
    std::lock_guard lock{mutex_};
    changed_ = true;
    wakes_.notify_one();
  }

  void watch(const std::stop_token& ended, rocksdb::DB& db,
             const std::vector<rocksdb::ColumnFamilyHandle*>& families) {
    std::map<rocksdb::ColumnFamilyHandle*, bool> moves;
    std::unique_lock lock{mutex_};
    while (wakes_.wait(lock, ended, [this] { return changed_; })) {
      changed_ = false;
      lock.unlock();
      for (auto family : families) {
        auto wanted = has_many(db, family, moves[family]);
        if (std::exchange(moves[family], wanted) != wanted) {
          auto held = hold_options();
          (void)db.SetOptions(family, move_large_rows(wanted));
        }
      }
      lock.lock();
    }
  }

  static bool has_many(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family, bool moves) {
    uint64_t all = 0;
    uint64_t holes = 0;
    db.GetIntProperty(family, rocksdb::DB::Properties::kLiveBlobFileSize, &all);
    db.GetIntProperty(family, rocksdb::DB::Properties::kLiveBlobFileGarbageSize, &holes);
    return holes > all / (moves ? 8 : 4);
  }

  std::mutex mutex_;
  std::mutex options_mutex_;
  std::condition_variable_any wakes_;
  bool changed_ = false;
  std::jthread watcher_; ///< While rows are open.
};

reclaiming::reclaiming()
    : filters_(std::make_shared<filters>()), holes_(std::make_shared<holes>()) {
  // nop
}

std::shared_ptr<rocksdb::CompactionFilterFactory> reclaiming::factory() const {
  return filters_;
}

std::shared_ptr<rocksdb::EventListener> reclaiming::listener() const {
  return holes_;
}

void reclaiming::begin(rocksdb::DB& db, std::span<rocksdb::ColumnFamilyHandle* const> families) {
  filters_->use(&db, {families.begin() + 1, families.end()});
  holes_->begin(db, {families.begin(), families.end()});
}

void reclaiming::end() {
  filters_->use(nullptr, {});
  holes_->end();
}

void reclaiming::relocate(std::shared_ptr<const key_set> keys) const {
  filters_->relocate(std::move(keys));
}

std::unique_lock<std::mutex> reclaiming::hold_options() const {
  return holes_->hold_options();
}

} // namespace parley
