#pragma once

#include "persistence/disk_store.hpp"
#include "persistence/log/tail.hpp"

#include <condition_variable>
#include <deque>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

namespace parley {

/// The tails of a store on their way into RocksDB: the open one, which takes writes, and the closed
/// ones, which a thread ingests in order. Each closed tail has the position of the log up to which
/// it has all rows. Any thread may use it.
class tail_queue {
public:
  struct settings {
    size_t tail_bytes = 0;  ///< A tail is full with so many bytes in memory ...
    uint64_t log_bytes = 0; ///< ... or in the log.
    std::filesystem::path scratch;
  };

  /// `sorted` outlives it.
  tail_queue(sorted_store& sorted, settings how);

  /// Begins to ingest, first the rows that were added so far. Calls `ingested` from its thread with
  /// the position of each tail.
  void start(std::function<void(uint64_t position)> ingested);

  /// Ends the thread. Tails that it has not ingested are still read.
  void stop();

  // -- writing, by one thread at a time

  /// Closes the open tail if it is full. Waits while limits::full_tails are closed already, unless
  /// their ingestion fails: then it returns why.
  status make_room();

  /// Adds a batch that is the log's record `position`, or that is in no record if that is 0.
  void add(std::span<const effect> batch, uint64_t position = 0, uint64_t log_bytes = 0);

  // -- ingesting

  /// Has the open tail closed and ingested, when those before it are. Does not wait.
  void flush();

  /// Blocks until all rows that were added before the call are in RocksDB, or that has failed.
  /// Gives the position that RocksDB then has, or an earlier one.
  status settle(uint64_t& position);

  /// Returns why the last ingestion failed, if it did. After `storage_full` it is tried again.
  status condition() const;

  // -- reading

  /// Calls `read` with the rows as they are now.
  status read(const std::function<status(const row_view&)>& read) const;

  std::unique_ptr<const row_view> snapshot() const;
  std::unique_ptr<const row_view> cached_view() const;

  /// Adds the tails' memory and the waits of writers.
  void count_into(rocks_metrics& x) const;

private:
  /// The oldest first; the last is the open one.
  using tail_list = std::vector<std::shared_ptr<const tail>>;

  std::shared_ptr<const tail_list> hold(tail::version& as_of) const;
  void close_open_tail();
  void publish(tail_list&& x);
  void ingest_all(const std::stop_token& ended, const std::function<void(uint64_t)>& ingested);
  bool may_ingest();

  sorted_store& sorted_;
  const settings how_;

  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::shared_ptr<tail> open_ = std::make_shared<tail>();
  std::shared_ptr<const tail_list> tails_;
  std::vector<std::weak_ptr<const tail_list>> replaced_; ///< Readers may still hold these.
  std::deque<uint64_t> closed_positions_;
  uint64_t position_ = 0;          ///< The last record that was added.
  uint64_t ingested_position_ = 0; ///< The position of the last tail that was ingested.
  uint64_t log_bytes_ = 0;         ///< The size of the open tail's records.
  uint64_t ingested_ = 0;          ///< Tails so far.
  uint64_t attempts_ = 0;
  uint64_t stalls_ = 0;
  bool flush_wanted_ = false;
  status failure_;
  std::jthread sorter_;
};

} // namespace parley
