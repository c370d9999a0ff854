#pragma once

#include "schema/ids.hpp"

#include <cstdint>
#include <vector>

namespace parley::core {

/// The shards that have failed to answer an inbox (docs/decisions/0113-partial-lists.md). Nothing
/// waits for them or reads from them, until absence_probe finds that they are back.
class absent_shards {
public:
  /// A point in time, for since().
  struct mark {
    uint64_t returns = 0;
  };

  shard_mask all() const noexcept {
    return absent_;
  }

  bool contains(conversation_id id) const noexcept {
    return is_in(absent_, id);
  }

  mark now() const noexcept {
    return {returns_};
  }

  /// Returns the shards that were absent at any time since `start`. Work that began then may lack
  /// their rows, even if they are back now.
  shard_mask since(mark start) const noexcept {
    auto result = absent_;
    for (uint8_t i = 0; start.returns != returns_ && i < shard_count; ++i)
      if (last_return_[i] > start.returns)
        result |= mask_of({i});
    return result;
  }

  void add(shard_mask shards) noexcept {
    absent_ |= shards;
  }

  void remove(shard_mask shards) {
    absent_ &= ~shards;
    last_return_.resize(shard_count);
    ++returns_;
    for (uint8_t i = 0; i < shard_count; ++i)
      if ((shards & mask_of({i})) != 0)
        last_return_[i] = returns_;
  }

private:
  shard_mask absent_ = 0;
  uint64_t returns_ = 0;
  std::vector<uint64_t> last_return_; ///< By shard. Empty until the first return.
};

} // namespace parley::core
