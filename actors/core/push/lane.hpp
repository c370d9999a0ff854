#pragma once

#include "actors/core/mail/push_mail.hpp"
#include "schema/limits/push.hpp"
#include "schema/retry.hpp"

#include <chrono>
#include <map>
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
///
/// Tests leave first, and then rings. Other jobs leave in the order of their position among the
/// jobs of their conversation, which restarts when the lane has none of them. So the thousands of
/// jobs of an announcement rank last, also when they are retried.
class push_lane {
public:
  using time = std::chrono::microseconds;

  enum class rank : uint8_t { test, ring, other };

  /// A job's place in the queue.
  struct place {
    rank kind = rank::other;
    uint64_t position = 0;
    uint64_t job = 0;

    friend auto operator<=>(const place&, const place&) = default;
  };

  /// Queues a job. The caller must `finish` it.
  place queue(uint64_t number, const push_job& job, time now);

  /// Returns the job that would leave last, if the queue is over its limit.
  std::optional<uint64_t> overflow() const noexcept;

  /// Takes a job that leaves out of the queue.
  void dequeue(const place& at);

  /// Forgets a job, whether it has left or not.
  void finish(const place& at, const push_job& job);

  /// Whether the first job may leave. A test may leave a paused lane at any time.
  bool may_send(time now) const noexcept;

  bool has_queue() const noexcept {
    return !queue_.empty();
  }

  /// The job that leaves next. Only if one is queued.
  uint64_t first() const noexcept {
    return queue_.begin()->job;
  }

  /// The first job, if it is a test.
  std::optional<uint64_t> first_test() const noexcept;

  /// Notes a request that leaves, and returns the epoch for its `end`.
  uint64_t begin(time now) noexcept;

  /// Notes the end of a request. Returns false if the lane has paused or resumed since it left:
  /// then the request says nothing about the lane's present state.
  bool end(uint64_t epoch) noexcept;

  /// The provider has taken a request, or has refused it for good.
  void on_accepted(time now) noexcept;

  /// The provider has answered 429 or 5xx.
  void on_throttled(time now) noexcept {
    limit_.on_throttled(now);
  }

  bool is_throttled() const noexcept {
    return limit_.is_throttled();
  }

  void end_throttling() noexcept {
    limit_.reset();
  }

  /// Returns true if the provider takes jobs, but more slowly than they come.
  bool has_backlog(time now) const noexcept;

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
  /// The jobs of one conversation.
  struct burst {
    size_t unfinished = 0;
    uint64_t next_position = 0;
  };

  static rank rank_of(push_kind x) noexcept;

  std::set<place> queue_;
  std::map<conversation_id, burst> bursts_;
  adaptive_limit limit_{limits::push_lane_requests};
  time progress_at_{}; ///< Of the last accepted request, or of the first job after an idle time.
  size_t under_way_ = 0;
  uint64_t epoch_ = 0;
  std::string trouble_;
  time probe_at_{};
};

} // namespace parley::core
