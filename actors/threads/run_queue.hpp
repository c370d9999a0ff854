#pragma once

#include <caf/fwd.hpp>
#include <caf/resumable.hpp>

#include <atomic>
#include <deque>
#include <mutex>
#include <vector>

namespace parley {

/// The actors that have messages, and the threads that run them. Any thread may use it.
///
/// A thread goes on with the actors that it has sent to, where their messages are in its cache. A
/// further thread is woken only if actors still wait at the end of a turn, and a core is free for
/// it. So a quiet node handles a request in the thread that read it, a node with one core has one
/// busy thread, and a busy node uses all its cores.
class run_queue {
public:
  /// Workers sleep until they are woken. A loop over sockets also wakes by itself, and is woken
  /// first: most work ends in its sockets.
  enum class kind { worker, loop };

  /// One thread's place.
  class runner {
  public:
    explicit runner(kind of);
    runner(const runner&) = delete;
    runner& operator=(const runner&) = delete;
    ~runner();

    /// An eventfd(2) that becomes readable when the thread is to wake.
    int bell() const noexcept {
      return bell_;
    }

    /// Takes the ring from the bell. Blocks until there is one.
    void wait() const;

  private:
    friend run_queue;

    void ring() const;

    kind kind_;
    int bell_;
    bool awake_ = true;
  };

  /// No thread is woken while `cores` are awake.
  explicit run_queue(size_t cores);

  /// Takes over a reference to the actor.
  void push(caf::resumable* actor);

  /// The next actor that waits, with its reference; null if there is none.
  caf::resumable* pop();

  /// One turn: runs actors until none waits, or for limits::scheduler_turn. True if the time ran
  /// out.
  bool run_some(caf::execution_unit& unit);

  /// Wakes a thread, if actors wait and a core is free.
  void call_for_help();

  /// A new runner, which is awake. It lives as long as the queue.
  runner& join(kind of);

  /// The runner's thread ends; others take over.
  void leave(runner& x);

  /// False if the runner is needed. If true, it may sleep until its bell rings.
  bool fall_asleep(runner& x);

  /// The runner is awake, whether its bell has rung or not.
  void rise(runner& x);

  /// Whether the loops leave a core free.
  bool has_core_for_worker() const noexcept {
    return loops_ < cores_;
  }

  /// Wakes all runners, and lets none fall asleep again.
  void close();

  bool closed() const noexcept {
    return closed_;
  }

private:
  void wake_one();
  void count_awake(runner& x);

  size_t cores_;
  std::mutex mutex_;
  std::deque<caf::resumable*> ready_;
  std::deque<runner> runners_;
  std::vector<runner*> asleep_; ///< The last is woken first.
  size_t awake_ = 0;
  std::atomic<size_t> loops_{0};
  std::atomic<bool> closed_{false};
};

} // namespace parley
