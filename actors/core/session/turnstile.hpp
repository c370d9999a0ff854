#pragma once

#include "schema/ids.hpp"

#include <array>
#include <cstddef>
#include <deque>
#include <optional>

namespace parley::core {

/// Limits how many logins are in flight. A shard without any may always have one, so a shard that
/// does not answer holds up only its own users.
template <class Id>
class turnstile {
public:
  explicit turnstile(size_t places) : places_(places) {
    // nop
  }

  /// Returns true if `x` is inside now. Otherwise it waits in the line of its shard.
  bool enter(Id x, shard_id of) {
    auto& shard = shards_[of.value];
    if (shard.inside != 0 && (inside_ >= places_ || !shard.line.empty())) {
      shard.line.push_back(x);
      return false;
    }
    ++shard.inside;
    ++inside_;
    return true;
  }

  /// Gives a place back, and returns the next of that shard's line, which takes it. If that one has
  /// gone meanwhile, the caller must leave for it at once.
  std::optional<Id> leave(shard_id of) {
    auto& shard = shards_[of.value];
    if (shard.line.empty()) {
      --shard.inside;
      --inside_;
      return std::nullopt;
    }
    auto next = shard.line.front();
    shard.line.pop_front();
    return next;
  }

  size_t waiting() const noexcept {
    size_t result = 0;
    for (auto& x : shards_)
      result += x.line.size();
    return result;
  }

private:
  struct shard_state {
    size_t inside = 0;
    std::deque<Id> line;
  };

  size_t places_;
  size_t inside_ = 0;
  std::array<shard_state, shard_count> shards_;
};

} // namespace parley::core
