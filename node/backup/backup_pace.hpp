#pragma once

#include "persistence/objects/pause.hpp"
#include "schema/error.hpp"

#include <algorithm>
#include <chrono>
#include <mutex>
#include <utility>

namespace parley {

/// Keeps the threads of one job to a number of bytes a second.
class backup_pace {
public:
  /// A rate of 0 is no limit.
  backup_pace(uint64_t rate, std::stop_token stop) : rate_(rate), stop_(std::move(stop)) {
    // nop
  }

  /// Pauses until the bytes are paid for. Returns `stopping` once the job is cancelled.
  status pay(uint64_t bytes) {
    using namespace std::chrono;
    auto now = steady_clock::now();
    std::unique_lock lock{mutex_};
    if (rate_ != 0)
      paid_at_ = std::max(paid_at_, now - seconds{1}) + microseconds{bytes * 1'000'000 / rate_};
    auto rest = duration_cast<microseconds>(std::max(paid_at_, now) - now);
    lock.unlock();
    return pause_for(rest, stop_) ? status{} : status{ec::stopping, "the job was cancelled"};
  }

private:
  uint64_t rate_;
  std::stop_token stop_;
  std::mutex mutex_;
  std::chrono::steady_clock::time_point paid_at_ = std::chrono::steady_clock::now();
};

} // namespace parley
