#pragma once

#include "actors/core/files/bucket_job.hpp"

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace parley {

/// Threads that take jobs in their order. The file replicator bounds the number of jobs.
class bucket_threads {
public:
  bucket_threads(size_t count, std::function<void(bucket_job)> work) : work_(std::move(work)) {
    for (size_t i = 0; i < count; ++i)
      threads_.emplace_back([this](const std::stop_token& stop) { run(stop); });
  }

  void add(bucket_job x) {
    std::lock_guard lock{mutex_};
    jobs_.push_back(std::move(x));
    added_.notify_one();
  }

private:
  void run(const std::stop_token& stop) {
    std::unique_lock lock{mutex_};
    while (added_.wait(lock, stop, [this] { return !jobs_.empty(); }) && !stop.stop_requested()) {
      auto job = std::move(jobs_.front());
      jobs_.pop_front();
      lock.unlock();
      work_(std::move(job));
      lock.lock();
    }
  }

  std::function<void(bucket_job)> work_;
  std::mutex mutex_;
  std::condition_variable_any added_;
  std::deque<bucket_job> jobs_;
  std::vector<std::jthread> threads_; ///< They end before the other members.
};

} // namespace parley
