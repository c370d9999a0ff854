#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <utility>

namespace parley::core {

/// Reads one row from the leader of each absent shard, until it answers.
class absence_probe {
public:
  /// `returned` gets the shards that are no longer absent.
  absence_probe(inbox_state& state, inbox_io& io, std::function<void(shard_mask)> returned)
      : state_(state), io_(io), returned_(std::move(returned)) {
    // nop
  }

  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return state_.list.absent.all() == 0 ? never : due_at_;
  }

private:
  inbox_state& state_;
  inbox_io& io_;
  std::function<void(shard_mask)> returned_;
  std::chrono::microseconds due_at_{}; ///< It is `never` during a probe.
};

} // namespace parley::core
