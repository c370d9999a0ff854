#pragma once

#include "schema/ids.hpp"
#include "schema/limits/cluster.hpp"

#include <array>
#include <bitset>
#include <chrono>
#include <optional>
#include <string>

namespace parley::core {

/// Tells the shards that are down from those that are only electing a leader.
class shard_outages {
public:
  using time = std::chrono::microseconds;

  /// Returns whether the set of down shards has changed.
  bool update(const std::bitset<group_count>& leaderless, time now) {
    auto before = down_;
    for (size_t i = 0; i < shard_count; ++i) {
      auto since = leaderless_since_[i].value_or(now);
      leaderless_since_[i] = leaderless[i] ? std::optional{since} : std::nullopt;
      down_[i] = leaderless[i] && now - since >= limits::shard_down_after;
    }
    return down_ != before;
  }

  /// Returns the numbers of the down shards, separated by commas.
  std::string down() const {
    std::string result;
    for (size_t i = 0; i < shard_count; ++i)
      if (down_[i])
        result += (result.empty() ? "" : ",") + std::to_string(i);
    return result;
  }

private:
  std::array<std::optional<time>, shard_count> leaderless_since_;
  std::bitset<shard_count> down_;
};

} // namespace parley::core
