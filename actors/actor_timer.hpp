#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>

namespace parley {

/// The totals of an actor_timer. Only the difference between two of them has a meaning.
struct actor_times {
  std::chrono::nanoseconds worked{}; ///< In handlers, including the one that is running.
  std::chrono::nanoseconds waited{}; ///< In the mailbox, by all sampled messages together.
  uint64_t samples = 0;
};

/// Measures how long an actor works, and how long its mail waits. Reading the clock for every
/// message is expensive, so all timers of the process run only while an operator lists actors.
///
/// Every handler is timed then. Waits are sampled: a message is timed if no other timed message is
/// in the mailbox.
class actor_timer {
public:
  using time = std::chrono::nanoseconds;

  /// Runs all timers for this long from now on.
  static void run_for(time duration) noexcept {
    runs_until.store(now() + duration, std::memory_order_relaxed);
  }

  /// Any thread calls it, before it puts the message into the mailbox.
  [[gnu::always_inline]] void enqueue(const void* message) noexcept {
    if (is_running()) [[unlikely]]
      begin_sample(message);
  }

  /// Only the actor calls these two, around each handler. `coarse_now` is the steady time, or a
  /// little earlier.
  [[gnu::always_inline]] void begin_work(const void* message, time coarse_now) noexcept {
    began_at_.store(coarse_now, std::memory_order_relaxed);
    if (is_running() || sample_.load(std::memory_order_relaxed) == message) [[unlikely]]
      begin_timed_work(message);
  }

  [[gnu::always_inline]] void end_work() noexcept {
    if (is_running()) [[unlikely]]
      end_timed_work();
    began_at_.store({}, std::memory_order_relaxed);
  }

  /// Any thread may call these three.
  actor_times totals() const noexcept {
    auto finished = worked_.load(std::memory_order_relaxed);
    return {finished + since(began_at_), waited_.load(std::memory_order_relaxed),
            samples_.load(std::memory_order_relaxed)};
  }

  /// Returns how long the sampled message has waited so far; 0 if the mailbox has none.
  time pending_wait() const noexcept {
    return since(sampled_at_);
  }

  /// Returns how long the current handler has run; 0 if none is running.
  time running_handler() const noexcept {
    return since(began_at_);
  }

private:
  static time now() noexcept {
    return std::chrono::steady_clock::now().time_since_epoch();
  }

  [[gnu::always_inline]] static bool is_running() noexcept {
    return runs_until.load(std::memory_order_relaxed) != time{};
  }

  static time since(const std::atomic<time>& x) noexcept {
    auto then = x.load(std::memory_order_relaxed);
    return then == time{} ? then : now() - then;
  }

  /// The total has only one writer.
  template <class T>
  static void add(std::atomic<T>& total, T more) noexcept {
    total.store(total.load(std::memory_order_relaxed) + more, std::memory_order_relaxed);
  }

  [[gnu::noinline]] void begin_sample(const void* message) noexcept {
    auto none = sampled_at_.load(std::memory_order_relaxed);
    if (none == time{} && sampled_at_.compare_exchange_strong(none, now()))
      sample_.store(message, std::memory_order_relaxed);
  }

  [[gnu::noinline]] void begin_timed_work(const void* message) noexcept {
    auto at = now();
    began_at_.store(at, std::memory_order_relaxed);
    if (sample_.load(std::memory_order_relaxed) == message) {
      sample_.store(nullptr, std::memory_order_relaxed);
      add(waited_, at - sampled_at_.exchange({}));
      add(samples_, uint64_t{1});
    }
    if (auto until = runs_until.load(std::memory_order_relaxed); at > until)
      runs_until.compare_exchange_strong(until, {});
  }

  [[gnu::noinline]] void end_timed_work() noexcept {
    add(worked_, now() - began_at_.exchange({}, std::memory_order_relaxed));
  }

  /// 0: the timers are stopped.
  static inline std::atomic<time> runs_until{};

  std::atomic<time> began_at_{}; ///< 0: no handler is running.
  std::atomic<const void*> sample_{nullptr};
  std::atomic<time> sampled_at_{}; ///< 0: the mailbox has no sample.
  std::atomic<time> worked_{};
  std::atomic<time> waited_{};
  std::atomic<uint64_t> samples_{0};
};

} // namespace parley
