#include "persistence/log/logged_store.hpp"

#include "persistence/data_directory.hpp"
#include "persistence/log/log_writer.hpp"
#include "persistence/log/tail_queue.hpp"
#include "schema/identity.hpp"
#include "schema/limits/disk.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <optional>
#include <utility>

namespace parley {

namespace {

/// Leaves `out` at 0 if the row is missing.
status read_counter(const row_view& rows, const key& at, uint64_t& out) {
  auto whole = true;
  auto done = rows.get(at, [&](std::string_view, std::string_view value) {
    auto counter = record::decode<record::counter>(value);
    whole = counter.has_value();
    out = counter.value_or(record::counter{}).value;
    return false;
  });
  return whole ? done : status{ec::storage_failed, "a row of the node is damaged"};
}

bool changes_format(std::span<const effect> batch) {
  auto is_format = [](const row& x) {
    return x.key == keys::format() || x.key == keys::agreed_format();
  };
  return std::ranges::any_of(batch,
                             [&](auto& x) { return std::ranges::any_of(x.rows, is_format); });
}

bool deletes_rows_of_shards(std::span<const effect> batch) {
  auto is_in_shard = [](const key& x) { return static_cast<uint8_t>(x.bytes()[0]) < shard_count; };
  auto is_deletion = [&](const row& x) { return x.value.empty() && is_in_shard(x.key); };
  return std::ranges::any_of(batch, [&](const effect& x) {
    return std::ranges::any_of(x.rows, is_deletion)
           || std::ranges::any_of(x.cleared, is_in_shard, &key_range::from);
  });
}

/// Reads the format that this node and all others of its cluster may write.
status read_agreed_format(const row_view& rows, uint64_t& out) {
  std::optional<std::string> identity;
  auto done = read_row(rows, keys::identity(), identity);
  if (done.ok())
    done = read_counter(rows, keys::format(), out);
  auto agreed = identity ? 0 : out;
  if (done.ok() && identity)
    done = read_counter(rows, keys::agreed_format(), agreed);
  out = std::min(out, agreed);
  return done;
}

class logged_store final : public disk_store {
public:
  logged_store(std::filesystem::path dir, const rocks_options& options,
               std::unique_ptr<sorted_store> sorted)
      : dir_(std::move(dir)), options_(options), identity_{0, options.cipher},
        sorted_(std::move(sorted)),
        tails_(*sorted_,
               {options.memtable_bytes / 4 * 3, options.log_bytes / 4, sorting_directory(dir_)}) {
    // nop
  }

  /// Rows that were written behind become durable, and the next start has nothing to replay.
  ~logged_store() override {
    if (uint64_t position = 0; log_ && condition().code != ec::storage_failed)
      (void)tails_.settle(position);
    tails_.stop();
  }

  /// Replays the log, if the store has one.
  status recover() {
    uint64_t position = 0;
    if (auto read = read_counter(*sorted_, keys::log_position(), position); !read.ok())
      return read;
    found_.last = position;
    if (auto read = read_counter(*sorted_, keys::log_mark(), identity_.mark); !read.ok())
      return read;
    auto replay = [this](uint64_t number, auto batch) { tails_.add(batch, number, 1); };
    if (identity_.mark != 0 && !options_.without_log)
      if (auto done = recover_log(dir_, identity_, position, replay, found_); !done.ok())
        return done;
    auto marked = false;
    return check_format(*this, dir_, marked); // A later program may have marked it in the log.
  }

  /// Call it after recover(), unless the store is only read.
  status begin_writing() {
    auto done = identity_.mark != 0 && options_.without_log ? log_writer::create(dir_) : status{};
    if (done.ok())
      done = identity_.mark == 0 ? begin_log_if_allowed() : open_log();
    uint64_t starts = 0;
    if (done.ok())
      done = read_counter(*this, keys::starts(), starts);
    has_run_before_ = starts != 0;
    follow_format();
    return done;
  }

  // -- writing

  status write(std::span<const effect> batch, space from) override {
    std::lock_guard lock{writing_};
    if (has_purge_marks_)
      return append(batch, from);
    auto done = note_unmarked_erasures(batch);
    if (done.ok())
      done = append(batch, from);
    if (done.ok() && changes_format(batch))
      follow_format();
    return done;
  }

  status write_behind(std::span<const effect> batch) override {
    std::lock_guard lock{writing_};
    if (auto noted = has_purge_marks_ ? status{} : note_unmarked_erasures(batch); !noted.ok())
      return noted;
    if (!log_)
      return sorted_->write_behind(batch);
    auto ready = prepare();
    if (ready.ok())
      tails_.add(batch);
    return ready;
  }

  void flush(group_id group) const override {
    if (logs_)
      tails_.flush();
    else
      sorted_->flush(group);
  }

  // -- reading

  status get(const key& at, const visitor& visit) const override {
    return tails_.read([&](const row_view& rows) { return rows.get(at, visit); });
  }

  status scan(const key_range& range, const visitor& visit) const override {
    return tails_.read([&](const row_view& rows) { return rows.scan(range, visit); });
  }

  status last(const key_range& range, const visitor& visit) const override {
    return tails_.read([&](const row_view& rows) { return rows.last(range, visit); });
  }

  status get_durable(const key& at, const visitor& visit) const override {
    return sorted_->get_durable(at, visit);
  }

  std::unique_ptr<const row_view> snapshot() const override {
    return tails_.snapshot();
  }

  std::unique_ptr<const row_view> cached_view() const override {
    return tails_.cached_view();
  }

  // -- the disk

  bool has_space() const override {
    return sorted_->has_space();
  }

  uint64_t spare_bytes() const override {
    return sorted_->spare_bytes();
  }

  status condition() const override {
    status worst;
    for (auto& x : {last_failure(), tails_.condition(), sorted_->condition()})
      if (worst.ok() || (x.code == ec::storage_failed && worst.code != x.code))
        worst = x;
    return worst;
  }

  rocks_metrics metrics() const override {
    auto result = sorted_->metrics();
    tails_.count_into(result);
    return result;
  }

  status compact() const override {
    auto done = empty_log();
    return done.ok() ? sorted_->compact() : done;
  }

  status shrink() const override {
    uint64_t position = 0;
    auto done = logs_ ? tails_.settle(position) : sorted_->flush_all();
    return done.ok() ? sorted_->shrink() : done;
  }

  uint64_t failures() const override {
    return sorted_->failures();
  }

  std::unique_ptr<store_purge> begin_purge() const override {
    return std::make_unique<purge>(*this);
  }

  status list_files(std::unique_ptr<live_files>& out) const override {
    uint64_t position = 0;
    auto done = tails_.settle(position);
    return done.ok() ? sorted_->list_files(out) : done;
  }

private:
  /// Empties the log first, so that only RocksDB's files have what was erased.
  class purge final : public store_purge {
  public:
    explicit purge(const logged_store& of) : of_(of) {
      // nop
    }

    bool step(status& result) override {
      if (!of_rocksdb_) {
        bool goes_by_notes = of_.has_purge_marks_;
        result = of_.empty_log();
        of_rocksdb_ = goes_by_notes ? of_.sorted_->begin_purge() : of_.sorted_->begin_full_purge();
      }
      return !result.ok() || of_rocksdb_->step(result);
    }

  private:
    const logged_store& of_;
    std::unique_ptr<store_purge> of_rocksdb_;
  };

  status append(std::span<const effect> batch, space from) {
    if (!log_)
      return write_without_log(batch, from);
    auto ready = prepare();
    if (ready.ok())
      ready = sorted_->admit(batch, from);
    if (!ready.ok() || (batch.empty() && last_failure().ok()))
      return ready;
    log_writer::appended record;
    auto done = log_->append(batch, record);
    if (done.ok())
      tails_.add(batch, record.number, record.bytes);
    std::lock_guard failure_lock{failure_mutex_};
    return failure_ = done.code == ec::storage_full ? status{done.code, "the disk is full"} : done;
  }

  void follow_format() {
    uint64_t format = 0;
    has_purge_marks_ =
      log_ && read_agreed_format(*this, format).ok() && format >= record::format_with_lifecycle;
  }

  /// Earlier formats have no purge marks, and only the log turns them into notes. If rows may have
  /// been erased without one, the first purge that goes by notes rewrites everything.
  status note_unmarked_erasures(std::span<const effect> batch) {
    if (has_noted_all_ || !(has_run_before_ || deletes_rows_of_shards(batch)))
      return {};
    effect note;
    note.put(keys::purge_note(keys::purge_reach::all, {}, 0), record::encode(record::counter{1}));
    auto done = append({&note, 1}, space::reserve);
    has_noted_all_ = done.ok();
    return done;
  }

  status last_failure() const {
    std::lock_guard lock{failure_mutex_};
    return failure_;
  }

  status prepare() {
    auto before = last_failure();
    return before.code == ec::storage_failed ? before : tails_.make_room();
  }

  /// The batch is durable also if beginning the log fails. Later writes are refused then.
  status write_without_log(std::span<const effect> batch, space from) {
    if (auto before = last_failure(); !before.ok())
      return before;
    auto done = sorted_->write(batch, from);
    if (done.ok() && changes_format(batch))
      if (auto begun = begin_log_if_allowed(); !begun.ok()) {
        std::lock_guard lock{failure_mutex_};
        failure_ = {ec::storage_failed, begun.text};
      }
    return done;
  }

  /// A disk without room for the log is no error: the store goes on without it.
  status begin_log_if_allowed() {
    uint64_t format = 0;
    auto done = read_agreed_format(*sorted_, format);
    if (!done.ok() || format < record::format_with_log)
      return done;
    done = sorted_->flush_all();
    if (done.ok())
      done = log_writer::create(dir_);
    if (!done.ok())
      return done.code == ec::storage_full ? status{} : done;
    effect mark;
    identity_.mark = random_number() | 1;
    mark.put(keys::log_mark(), record::encode(record::counter{identity_.mark}));
    done = sorted_->write({&mark, 1}, space::reserve);
    if (done.ok()) // A later flush might meet a full disk, which would stop RocksDB.
      (void)sorted_->flush_all();
    return done.ok() ? open_log() : done;
  }

  status open_log() {
    auto segment_bytes = std::min(limits::log_segment_bytes, options_.log_bytes / 16);
    auto log = std::make_unique<log_writer>(dir_, identity_, found_,
                                            segment_bytes / log_block_bytes * log_block_bytes);
    if (auto tidied = log->tidy_up(); !tidied.ok())
      return tidied;
    log_ = std::move(log);
    logs_ = true;
    tails_.start([this](uint64_t position) { (void)log_->release(position); });
    return {};
  }

  /// Ingests all rows, and deletes every segment that has held one.
  status empty_log() const {
    std::unique_lock lock{writing_};
    if (!log_)
      return {};
    log_->retire_segments();
    lock.unlock();
    uint64_t position = 0;
    auto done = tails_.settle(position);
    return done.ok() ? log_->release(position) : done;
  }

  const std::filesystem::path dir_;
  const rocks_options options_;
  log_identity identity_;
  found_log found_;
  std::unique_ptr<sorted_store> sorted_;
  mutable std::mutex writing_;
  std::unique_ptr<log_writer> log_;          ///< Null while writes go through RocksDB.
  std::atomic<bool> logs_{false};            ///< Set with `log_`, for threads that must not wait.
  std::atomic<bool> has_purge_marks_{false}; ///< Every erasure leaves one.
  bool has_run_before_ = false;
  bool has_noted_all_ = false;
  mutable tail_queue tails_;
  mutable std::mutex failure_mutex_;
  status failure_; ///< How the last append ended. After `storage_failed` there is no other.
};

} // namespace

status open_logged_store(const std::filesystem::path& dir, const rocks_options& options,
                         std::unique_ptr<sorted_store> sorted, std::unique_ptr<store>& out) {
  auto result = std::make_unique<logged_store>(dir, options, std::move(sorted));
  auto done = result->recover();
  if (done.ok())
    done = result->begin_writing();
  if (done.ok())
    out = std::move(result);
  return done;
}

status open_logged_rows(const std::filesystem::path& dir, const rocks_options& options,
                        std::unique_ptr<sorted_store> sorted,
                        std::unique_ptr<const row_view>& out) {
  auto result = std::make_unique<logged_store>(dir, options, std::move(sorted));
  auto done = result->recover();
  if (done.ok())
    out = std::move(result);
  return done;
}

} // namespace parley
