#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace parley {

/// Returns `first`, doubled `tries` times, but at most `most`.
constexpr std::chrono::microseconds doubled(std::chrono::microseconds first, unsigned tries,
                                            std::chrono::microseconds most) {
  auto wait = first;
  for (unsigned i = 0; i < tries && wait < most; ++i)
    wait *= 2;
  return std::min(wait, most);
}

/// Moves `wait` by up to `jitter` of itself, so that a crowd spreads out. `random` is any evenly
/// spread number.
constexpr std::chrono::microseconds with_jitter(std::chrono::microseconds wait, double jitter,
                                                uint64_t random) {
  auto swing = static_cast<double>(random % 2001) / 1000.0 - 1.0; // -1 .. 1
  return wait
         + std::chrono::microseconds{
           static_cast<int64_t>(static_cast<double>(wait.count()) * jitter * swing)};
}

/// Returns the wait before try number `tries`, which counts from 0.
constexpr std::chrono::microseconds backoff(std::chrono::microseconds first, unsigned tries,
                                            std::chrono::microseconds most, double jitter,
                                            uint64_t random) {
  return with_jitter(doubled(first, tries, most), jitter, random);
}

} // namespace parley
