#pragma once

#include "schema/limits/cluster.hpp"

#include <atomic>
#include <memory>

namespace parley::core {

/// Lets only a few replicas of a node copy their shards at a time. The pages of all at once would
/// hold up heartbeats and messages, and every leader would keep its log until the end. Any thread.
class copy_turns {
public:
  struct give_back {
    void operator()(copy_turns* x) const noexcept {
      --x->taken_;
    }
  };

  using turn = std::unique_ptr<copy_turns, give_back>;

  /// Empty if all are taken.
  turn take() noexcept {
    turn result{this};
    if (++taken_ > limits::copies_at_once)
      result.reset();
    return result;
  }

private:
  std::atomic<unsigned> taken_{0};
};

} // namespace parley::core
