#pragma once

#include "schema/ids.hpp"
#include "schema/limits/overload.hpp"

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string_view>

namespace parley::core {

/// Decides whether a node accepts one more request, by the time that it would wait
/// (docs/decisions/0115-admission-control.md). Safe to share.
///
/// It counts each shard's accepted and answered requests. Their difference is the queue, wherever
/// the requests wait: in mailboxes, for a disk or at another node. A shard whose queue does not
/// drain is *behind*, and accepts only as many requests as it has lately answered in the maximum
/// delay.
class admission_control {
public:
  using time = std::chrono::microseconds;

  /// The counters that a request belongs to.
  struct ticket {
    shard_id shard;
    uint16_t tenant = 0;
  };

  static ticket ticket_for(shard_id shard, std::string_view tenant) noexcept;

  /// With 0 every request is admitted.
  void set_max_delay(time x) noexcept {
    max_delay_ = x;
  }

  /// `unanswered`: the requests that the sender's connection has in flight.
  bool admits(ticket x, size_t unanswered, time now) {
    if (now >= sample_at_.load(std::memory_order_relaxed))
      update(now);
    return !is_behind(x.shard) || has_room(x, unanswered);
  }

  void add(ticket x) noexcept {
    ++accepted_[x.shard.value];
    ++of_tenants_[x.tenant];
  }

  void remove(ticket x) noexcept {
    ++answered_[x.shard.value];
    --of_tenants_[x.tenant];
  }

  bool is_behind(shard_id x) const noexcept {
    return limits_[x.value].load(std::memory_order_relaxed) != 0;
  }

  size_t shards_behind() const noexcept;

  void count_refusal() noexcept {
    refused_.fetch_add(1, std::memory_order_relaxed);
  }

  uint64_t refused() const noexcept {
    return refused_.load();
  }

  /// Returns the time in which the refused requests may return, without crowding out the answers.
  time refused_backlog() const noexcept {
    return refused_backlog_.load(std::memory_order_relaxed);
  }

  /// Samples the queues if that is due. Requests cause that, so an idle node must call it.
  void update(time now);

private:
  /// The counts wrap around.
  struct sample {
    time at{};
    uint64_t refused = 0;
    std::array<uint32_t, shard_count> accepted{};
    std::array<uint32_t, shard_count> answered{};

    int32_t queue(size_t shard) const noexcept {
      return static_cast<int32_t>(accepted[shard] - answered[shard]);
    }
  };

  /// The time during which a shard is behind.
  struct episode {
    time began{};
    time ends{};
  };

  bool has_room(ticket x, size_t unanswered) const noexcept;
  void take_sample(time now);
  void follow_episode(size_t shard, time max_delay);
  void set_limits(time max_delay);
  void follow_refusals(double answer_rate);
  double answers_within(time delay, size_t shard) const;
  double answers_per_second(size_t shard, time window) const;
  const sample& latest() const noexcept;
  const sample& older_by(time age) const noexcept;

  std::atomic<time> max_delay_{limits::max_queue_delay};
  std::atomic<time> sample_at_{};
  std::atomic<time> refused_backlog_{};
  std::atomic<uint32_t> heaviest_tenant_{1};                ///< Its unanswered requests.
  std::array<std::atomic<uint32_t>, shard_count> limits_{}; ///< 0: the shard is not behind.

  std::array<std::atomic<uint32_t>, shard_count> accepted_{};
  std::array<std::atomic<uint32_t>, shard_count> answered_{};
  std::array<std::atomic<uint32_t>, limits::tenant_counters> of_tenants_{}; ///< Unanswered.
  std::atomic<uint64_t> refused_{0};

  std::mutex mutex_; ///< Guards the rest.
  std::array<sample, limits::queue_samples> samples_{};
  size_t samples_taken_ = 0;
  std::array<episode, shard_count> episodes_{};
  time last_episode_ends_{};
  bool has_limits_ = false;
};

} // namespace parley::core
