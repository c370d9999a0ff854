#pragma once

#include "schema/ids.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <mutex>
#include <unordered_map>

namespace parley::core {

/// How often each user has tried a name that nobody has, on this node. Who is over
/// limits::name_misses is probing. While nobody is, asking takes no lock. Safe to share.
class name_misses {
public:
  using time = std::chrono::microseconds;

  /// Also those beyond the limit count: many requests may have been on their way.
  void add(user_id user, unsigned count, time now) {
    std::lock_guard guard{mutex_};
    if (paid_at_.size() >= sweep_at_) {
      std::erase_if(paid_at_, [now](const auto& x) { return x.second <= now; });
      sweep_at_ = std::max(limits::users_remembered, 2 * paid_at_.size());
    }
    auto& paid = paid_at_[user];
    paid = std::max(paid, now) + count * limits::name_miss_every;
    last_probe_ends_ = std::max(last_probe_ends_.load(), paid - allowance);
  }

  bool is_probing(user_id user, time now) const {
    if (now >= last_probe_ends_.load(std::memory_order_relaxed))
      return false;
    std::lock_guard guard{mutex_};
    auto at = paid_at_.find(user);
    return at != paid_at_.end() && now < at->second - allowance;
  }

private:
  static constexpr time allowance = (limits::name_misses - 1) * limits::name_miss_every;

  mutable std::mutex mutex_;
  std::unordered_map<user_id, time> paid_at_; ///< When all misses of a user are forgotten.
  std::atomic<time> last_probe_ends_{};
  size_t sweep_at_ = limits::users_remembered;
};

} // namespace parley::core
