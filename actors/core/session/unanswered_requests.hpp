#pragma once

#include "schema/limits/operators.hpp"

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace parley::core {

/// Counts a node's requests that have no answer yet, by the time of their arrival. Safe to share.
class unanswered_requests {
public:
  using time = std::chrono::microseconds;
  using slot = uint8_t;

  /// The slot of requests that wait on purpose, such as pulls of a feed. They are never stuck.
  static constexpr slot untimed = 128;

  /// The requests that have waited for limits::stuck_after or longer.
  struct stuck_requests {
    size_t count = 0;
    time oldest{}; ///< It is too low by up to one slot.
  };

  static slot slot_at(time arrival) noexcept {
    return static_cast<slot>(static_cast<uint64_t>(arrival.count()) >> slot_bits) % untimed;
  }

  void add(slot in) noexcept {
    ++counts_[in];
  }

  void remove(slot in) noexcept {
    --counts_[in];
  }

  size_t size() const noexcept {
    size_t result = 0;
    for (auto& x : counts_)
      result += x.load();
    return result;
  }

  stuck_requests stuck(time now) const noexcept {
    constexpr time length{1 << slot_bits};
    constexpr auto in_future = 16; // Requests may arrive while this thread reads.
    stuck_requests result;
    for (auto back = 1; back < untimed - in_future; ++back) {
      auto least_age = now % length + (back - 1) * length;
      auto count = counts_[slot_at(now - back * length)].load();
      if (count != 0 && least_age >= limits::stuck_after)
        result = {result.count + count, least_age};
    }
    return result;
  }

private:
  /// A slot lasts 262 ms, and all last 33 s. A session answers `retry` long before that.
  static constexpr unsigned slot_bits = 18;

  std::array<std::atomic<uint32_t>, untimed + 1> counts_{};
};

} // namespace parley::core
