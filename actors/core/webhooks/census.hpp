#pragma once

#include "actors/core/webhooks/dispatcher_io.hpp"

#include <functional>
#include <map>
#include <vector>

namespace parley::core {

/// Goes through the rows of webhooks now and then, in the shards that this node leads. It counts
/// what waits, which no memory knows; finds events whose announcement was lost; and deletes what is
/// too old, too much, or of a webhook that was removed.
class census {
public:
  struct count {
    uint64_t waiting = 0; ///< Conversations, and events about people.
    time_us oldest = 0;   ///< Since when; 0: nothing waits.
    uint64_t failed = 0;  ///< Dead letters.
  };

  /// `overlooked`: something has waited there for a while.
  census(dispatcher_io& io, std::function<void(webhook_id, shard_id)> overlooked)
      : io_(io), overlooked_(std::move(overlooked)) {
    // nop
  }

  /// As of the last one.
  count of(webhook_id id) const;

  /// The figures may have changed much.
  void hurry() noexcept;

  /// Reads the next page, if it is time.
  void go_on(const settings_ptr& settings);

private:
  enum class kind : uint8_t { places, people, letters, replays };

  void read_shard(shard_id x);
  void take(const rows& found);
  void take_places(const row& x);
  void take_event(const row& x, bool is_letter);
  void note_waiting(webhook_id id, time_us since);
  void end_shard();
  void end();

  dispatcher_io& io_;
  std::function<void(webhook_id, shard_id)> overlooked_;
  settings_ptr settings_;
  std::map<webhook_id, count> last_;
  std::chrono::microseconds begun_at_{};
  std::chrono::microseconds took_{};
  std::chrono::microseconds due_at_{};

  // Of the one that is being taken.
  bool running_ = false;
  bool loading_ = false;
  bool tidy_ = true; ///< Nothing was to be deleted.
  shard_set left_;
  std::map<webhook_id, count> counts_;

  // In the shard that is being read.
  shard_id shard_{};
  std::map<kind, key_range> unread_;
  std::map<webhook_id, std::vector<std::pair<time_us, key>>> letters_;
  size_t rooms_woken_ = 0;
  effect litter_;
};

} // namespace parley::core
