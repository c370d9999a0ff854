#pragma once

#include "actors/core/cluster/cluster_health.hpp"

#include <atomic>
#include <mutex>
#include <optional>
#include <utility>

namespace parley {

/// Shares the view of a cluster's health among the threads of a node. Peers write their links into
/// it, and the controller the reports of other nodes.
class health_board {
public:
  /// Call it once, before any other thread uses the board. A standalone node never does.
  void begin(core::cluster_health x) {
    view_.emplace(std::move(x));
  }

  /// Calls `use` with the view while no other thread can.
  template <class Use>
  auto with_view(Use use) {
    std::lock_guard lock{mutex_};
    return use(view_.value());
  }

  /// Updates the verdict, and returns it.
  core::health_verdict judge(time_us wall, std::chrono::microseconds now) {
    std::lock_guard lock{mutex_};
    auto result = view_.value().judge(wall, now);
    postponement_ = result.postponement;
    may_lead_ = result.may_lead();
    return result;
  }

  /// These two are as in the last verdict.
  bool may_lead() const noexcept {
    return may_lead_;
  }

  time_us postponement() const noexcept {
    return postponement_.load(std::memory_order_relaxed);
  }

  /// The node cannot serve, and sends its clients away.
  std::atomic<bool> moves_clients{false};

  std::atomic<uint64_t> elections_won{0};
  std::atomic<uint64_t> frames_relayed{0};

private:
  std::mutex mutex_;
  std::optional<core::cluster_health> view_;
  std::atomic<bool> may_lead_{true};
  std::atomic<time_us> postponement_{0};
};

} // namespace parley
