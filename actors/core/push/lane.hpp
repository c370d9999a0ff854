#pragma once

#include "actors/core/mail/push_mail.hpp"

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace parley::core {

/// The queue in front of an app of APNs or FCM, or of a host of Web Push. It decides which job may
/// leave, and knows jobs by their numbers, which rise.
///
///   open --no connection, or the key is refused--> paused: one probe every 10 seconds
///     ^                                              |
///     +---------------any other end of a probe-------+
class push_lane {
public:
  using time = std::chrono::microseconds;

  /// Queues a job. If the queue is full then, removes and returns the job that would leave last.
  std::optional<uint64_t> queue(uint64_t job, push_kind kind);

  void remove(uint64_t job, push_kind kind);

  /// Whether the first job may leave. A test may leave a paused lane at any time.
  bool may_send(time now) const noexcept;

  bool has_queue() const noexcept {
    return !queue_.empty();
  }

  /// The job that leaves next. Only if one is queued.
  uint64_t first() const noexcept {
    return queue_.begin()->second;
  }

  /// The first job, if it is a test.
  std::optional<uint64_t> first_test() const noexcept;

  /// Notes a request that leaves, and returns the epoch for its `end`.
  uint64_t begin(time now) noexcept;

  /// Notes the end of a request. Returns false if the lane has paused or resumed since it left:
  /// then the request says nothing about the lane's present state.
  bool end(uint64_t epoch) noexcept;

  void pause(std::string reason, time now);
  void resume();

  /// Lets the next job leave a paused lane: the probe has only fetched a credential.
  void continue_probe() noexcept {
    probe_at_ = {};
  }

  bool is_paused() const noexcept {
    return !trouble_.empty();
  }

  /// Why it is paused.
  const std::string& trouble() const noexcept {
    return trouble_;
  }

  /// When a queued job may leave as a probe, if one waits for that.
  std::optional<time> next_probe() const noexcept;

  bool is_idle() const noexcept {
    return queue_.empty() && under_way_ == 0;
  }

private:
  enum class rank : uint8_t { test, ring, other };

  static rank rank_of(push_kind x) noexcept;

  std::set<std::pair<rank, uint64_t>> queue_;
  size_t under_way_ = 0;
  uint64_t epoch_ = 0;
  std::string trouble_;
  time probe_at_{};
};

} // namespace parley::core
