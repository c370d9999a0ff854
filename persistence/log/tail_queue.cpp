#include "persistence/log/tail_queue.hpp"

#include "persistence/log/tail_view.hpp"
#include "schema/limits/disk.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <chrono>
#include <pthread.h>
#include <utility>

namespace parley {

namespace {

/// The tails as they were at one moment, over a view of RocksDB.
class tail_snapshot final : public row_view {
public:
  tail_snapshot(std::vector<std::shared_ptr<const tail>> tails, tail::version as_of,
                std::unique_ptr<const row_view> bottom)
      : tails_(std::move(tails)), bottom_(std::move(bottom)), view_(tails_, as_of, *bottom_) {
    // nop
  }

  status get(const key& at, const visitor& visit) const override {
    return view_.get(at, visit);
  }

  status scan(const key_range& range, const visitor& visit) const override {
    return view_.scan(range, visit);
  }

  status last(const key_range& range, const visitor& visit) const override {
    return view_.last(range, visit);
  }

private:
  std::vector<std::shared_ptr<const tail>> tails_;
  std::unique_ptr<const row_view> bottom_;
  tail_view view_;
};

} // namespace

tail_queue::tail_queue(sorted_store& sorted, settings how)
    : sorted_(sorted), how_(std::move(how)), tails_(std::make_shared<tail_list>(1, open_)) {
  // nop
}

void tail_queue::start(std::function<void(uint64_t)> ingested) {
  std::lock_guard lock{mutex_};
  close_open_tail();
  sorter_ = std::jthread{[this, ingested = std::move(ingested)](const std::stop_token& ended) {
    ingest_all(ended, ingested);
  }};
}

void tail_queue::stop() {
  sorter_ = {};
}

// -- writing --------------------------------------------------------------------------------

status tail_queue::make_room() {
  std::unique_lock lock{mutex_};
  if (failure_.code == ec::storage_failed)
    return failure_;
  if (open_->bytes() < how_.tail_bytes && log_bytes_ < how_.log_bytes)
    return {};
  auto has_room = [this] { return closed_positions_.size() < limits::full_tails; };
  stalls_ += !has_room() && failure_.ok();
  changed_.wait(lock, [&] { return has_room() || !failure_.ok(); });
  if (!has_room())
    return failure_;
  close_open_tail();
  return {};
}

void tail_queue::add(std::span<const effect> batch, uint64_t position, uint64_t log_bytes) {
  std::lock_guard lock{mutex_};
  open_->add(batch);
  position_ = std::max(position_, position);
  log_bytes_ += log_bytes;
}

void tail_queue::close_open_tail() {
  flush_wanted_ = false;
  if (open_->current() == 0 && log_bytes_ == 0)
    return;
  effect mark;
  if (position_ != 0) // Else RocksDB has the position already.
    mark.put(keys::log_position(), record::encode(record::counter{position_}));
  open_->add({&mark, 1});
  closed_positions_.push_back(position_);
  log_bytes_ = 0;
  open_ = std::make_shared<tail>();
  auto next = *tails_;
  next.push_back(open_);
  publish(std::move(next));
}

void tail_queue::publish(tail_list&& x) {
  replaced_.push_back(tails_);
  tails_ = std::make_shared<const tail_list>(std::move(x));
  changed_.notify_all();
}

// -- ingesting ------------------------------------------------------------------------------

void tail_queue::flush() {
  std::lock_guard lock{mutex_};
  flush_wanted_ = true;
  changed_.notify_all();
}

status tail_queue::settle(uint64_t& position) {
  std::unique_lock lock{mutex_};
  close_open_tail();
  auto is_done = [this, wanted = ingested_ + closed_positions_.size()] {
    return ingested_ >= wanted;
  };
  changed_.wait(lock, [&, before = attempts_] {
    return is_done() || failure_.code == ec::storage_failed
           || (!failure_.ok() && attempts_ != before);
  });
  position = ingested_position_;
  return is_done() ? status{} : failure_;
}

status tail_queue::condition() const {
  std::lock_guard lock{mutex_};
  return failure_;
}

/// A reader that sees a tail without its last batches must not find those in RocksDB: it would see
/// only the rows of them that the tail does not hide.
bool tail_queue::may_ingest() {
  std::erase_if(replaced_, [](auto& x) { return x.expired(); });
  return replaced_.empty() && !sorted_.is_behind();
}

void tail_queue::ingest_all(const std::stop_token& ended,
                            const std::function<void(uint64_t)>& ingested) {
  constexpr std::chrono::milliseconds look_again_after{2};
  ::pthread_setname_np(::pthread_self(), "log.sorter");
  std::unique_lock lock{mutex_};
  auto pause = [&](auto time) { changed_.wait_for(lock, ended, time, [] { return false; }); };
  auto has_work = [this] { return flush_wanted_ || !closed_positions_.empty(); };
  while (changed_.wait(lock, ended, has_work) && !ended.stop_requested()) {
    if (closed_positions_.empty()) {
      close_open_tail();
      continue;
    }
    if (!may_ingest()) {
      pause(look_again_after);
      continue;
    }
    auto oldest = tails_->front();
    auto position = closed_positions_.front();
    lock.unlock();
    auto done = sorted_.ingest(*oldest, how_.scratch);
    if (done.ok())
      ingested(position);
    lock.lock();
    ++attempts_;
    failure_ = done;
    changed_.notify_all();
    if (failure_.code == ec::storage_failed)
      return;
    if (!done.ok()) {
      pause(limits::ingest_again_after);
      continue;
    }
    ++ingested_;
    ingested_position_ = position;
    closed_positions_.pop_front();
    publish({tails_->begin() + 1, tails_->end()});
    lock.unlock();
    oldest.reset(); // Freeing its memory takes a while.
    lock.lock();
  }
}

// -- reading --------------------------------------------------------------------------------

std::shared_ptr<const tail_queue::tail_list> tail_queue::hold(tail::version& as_of) const {
  std::lock_guard lock{mutex_};
  as_of = open_->current();
  return tails_;
}

status tail_queue::read(const std::function<status(const row_view&)>& read) const {
  tail::version as_of = 0;
  auto tails = hold(as_of);
  return read(tail_view{*tails, as_of, sorted_});
}

std::unique_ptr<const row_view> tail_queue::snapshot() const {
  tail::version as_of = 0;
  auto tails = hold(as_of);
  return std::make_unique<tail_snapshot>(*tails, as_of, sorted_.snapshot());
}

std::unique_ptr<const row_view> tail_queue::cached_view() const {
  tail::version as_of = 0;
  auto tails = hold(as_of);
  return std::make_unique<tail_snapshot>(*tails, as_of, sorted_.cached_view());
}

void tail_queue::count_into(rocks_metrics& x) const {
  std::lock_guard lock{mutex_};
  x.stalls += stalls_;
  for (auto& y : *tails_)
    x.memtable_bytes += y->bytes();
}

} // namespace parley
