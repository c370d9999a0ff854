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
///
/// It has two lanes. Large rooms wait in the slow one, and so do inboxes that such a room or a
/// receipt wakes. Each turn serves the fast lane first, and gives the slow one its share.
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

  /// An actor's claim to a turn in the slow lane. It is a member of the actor.
  class slow_place {
    friend run_queue;
    std::atomic<bool> held_{false};
  };

  /// No thread is woken while `cores` are awake.
  explicit run_queue(size_t cores);

  /// Takes over a reference to the actor.
  void push(caf::resumable* actor);

  /// Takes over a reference to the actor, which waits in the slow lane.
  void push_slow(caf::resumable* actor, slow_place& place);

  /// Moves the actor to the fast lane, if it waits in the slow one.
  void hurry(caf::resumable* actor, slow_place& place);

  /// Returns the next actor that waits in either lane, with its reference; null if there is none.
  caf::resumable* pop();

  /// One turn of at most limits::scheduler_turn. Returns true if the time for the fast lane ran
  /// out.
  bool run_some(caf::execution_unit& unit);

  bool has_slow_actors() const noexcept {
    return slow_count_.load(std::memory_order_relaxed) != 0;
  }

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
  /// The entry of an actor that has hurried stays, with its reference, and is skipped.
  struct slow_entry {
    caf::resumable* actor = nullptr;
    slow_place* place = nullptr;
  };

  caf::resumable* pop_fast();
  slow_entry pop_slow();
  bool run_fast(caf::execution_unit& unit);
  void run_slow(caf::execution_unit& unit);
  void wake_one();
  void count_awake(runner& x);

  size_t cores_;
  std::mutex mutex_;
  std::deque<caf::resumable*> ready_;
  std::deque<slow_entry> slow_;
  std::atomic<size_t> slow_count_{0}; ///< The size of `slow_`, to be read without the lock.
  std::deque<runner> runners_;
  std::vector<runner*> asleep_; ///< The last is woken first.
  size_t awake_ = 0;
  std::atomic<size_t> loops_{0};
  std::atomic<bool> closed_{false};
};

/// Returns the queue of a system with Parley's scheduler (scheduler.hpp), or null.
run_queue* queue_of(caf::actor_system& system);

} // namespace parley
