#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/policy/word_filter.hpp"
#include "schema/ids.hpp"
#include "schema/record.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <unordered_map>

namespace parley::core {

/// The state and the words of a tenant or a room type, as they were when they were read.
struct policy {
  std::optional<wire::tenant_state> state{}; ///< Nothing: there is no such tenant yet.
  uint64_t words_version = 0;
  std::shared_ptr<const word_filter> words{}; ///< Null if all lists are empty.
  std::chrono::microseconds read_at{};
  bool has_tombstone = false; ///< A tenant of this name was deleted at some time.
  wire::quotas quotas{};
  std::shared_ptr<rate_limit> messages{}; ///< With that quota. Each later copy has the same one.
};

/// The policies that the rooms and inboxes of a node have read of late, by the inbox that owns
/// their rows. So each is read once in limits::policy_fresh_for, and its words are in memory once.
/// Safe to share.
class policy_board {
public:
  std::optional<policy> find(user_id owner) const;
  void offer(user_id owner, const policy& x);

  /// The owner has changed its rows. Other nodes notice that when their copies are old.
  void expire(user_id owner);

  /// Returns a number that rises with each expire().
  uint64_t changes() const noexcept {
    return changes_.load(std::memory_order_acquire);
  }

private:
  mutable std::mutex mutex_;
  std::unordered_map<user_id, policy> known_;
  std::chrono::microseconds swept_at_{};
  std::atomic<uint64_t> changes_{0};
};

} // namespace parley::core
