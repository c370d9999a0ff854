#pragma once

#include "persistence/store.hpp"
#include "schema/peer/file_report.hpp"

#include <array>
#include <memory>
#include <mutex>
#include <set>

namespace parley {

using key_set = std::set<key>;

/// Tracks the keys that are written between two cluster backups, so that the second one need not
/// read the other rows. It tracks nothing before the first backup. Any thread may use it.
class changed_keys {
public:
  /// Brackets one write of the store's only writer. A snapshot may or may not show that write, so
  /// its keys count for that backup and for the next one.
  class write_scope {
  public:
    /// `of` may be null.
    write_scope(changed_keys* of, std::span<const effect> batch);
    ~write_scope();

    write_scope(const write_scope&) = delete;
    write_scope& operator=(const write_scope&) = delete;

  private:
    changed_keys* of_;
  };

  struct snapshot {
    std::unique_ptr<const row_view> rows;

    /// The keys of each shard that may have changed since the snapshot before. Null: any may have.
    std::array<std::shared_ptr<const key_set>, shard_count> keys;
  };

  /// From now on only `shards` are tracked.
  snapshot take(const store& disk, shard_set shards);

private:
  void add(std::span<const effect> batch);

  std::mutex mutex_;
  std::span<const effect> writing_;
  bool is_tracking_ = false;
  std::array<std::shared_ptr<key_set>, shard_count> keys_;
};

} // namespace parley
