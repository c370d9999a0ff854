#pragma once

#include "schema/ids.hpp"
#include "schema/limits/storms.hpp"
#include "schema/limits/zones.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <deque>
#include <optional>

namespace parley::core {

/// Limits how many logins are in flight. All shards share some places, and each has places of its
/// own, so a shard that does not answer holds up only its own users. A login that waits for another
/// node uses no processor, so a shard's own places grow with the round trip.
template <class Id>
class turnstile {
public:
  explicit turnstile(size_t places) : places_(places) {
    // nop
  }

  /// Takes the longest round trip to another node.
  void set_round_trip(std::chrono::microseconds x) noexcept {
    x = std::min<std::chrono::microseconds>(x, limits::longest_round_trip);
    own_places_ = 1 + static_cast<size_t>(x / limits::round_trip_per_login);
  }

  /// Returns true if `x` is inside now. Otherwise it waits in the line of its shard.
  bool enter(Id x, shard_id of) {
    auto& shard = shards_[of.value];
    if (shard.line.empty() && take_place(shard))
      return true;
    shard.line.push_back(x);
    return false;
  }

  /// Gives a place back, and returns admit_next().
  std::optional<Id> leave(shard_id of) {
    --shards_[of.value].inside;
    --inside_;
    return admit_next(of);
  }

  /// Returns the first of the shard's line, if there is a place for it. If that one has gone
  /// meanwhile, the caller must leave for it at once.
  std::optional<Id> admit_next(shard_id of) {
    auto& shard = shards_[of.value];
    if (shard.line.empty() || !take_place(shard))
      return std::nullopt;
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

  bool take_place(shard_state& shard) noexcept {
    if (shard.inside >= own_places_ && inside_ >= places_)
      return false;
    ++shard.inside;
    ++inside_;
    return true;
  }

  size_t places_;
  size_t own_places_ = 1;
  size_t inside_ = 0;
  std::array<shard_state, shard_count> shards_;
};

} // namespace parley::core
