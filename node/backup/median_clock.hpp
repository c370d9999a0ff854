#pragma once

#include "schema/text/utc.hpp"

#include <algorithm>
#include <atomic>
#include <vector>

namespace parley {

/// The time by the middle one of the nodes' clocks, so that one wrong clock names no moment.
/// Any thread may read it.
class median_clock {
public:
  time_us now() const {
    return wall_clock() + offset_;
  }

  /// Takes the times that the nodes read between `asked` and `answered` on this node's clock. An
  /// offset that they contradict becomes the lowest that they allow: a moment may have later
  /// changes than its name says, but must lack no earlier one.
  void adjust(std::vector<time_us> times, time_us asked, time_us answered) {
    if (times.empty())
      return;
    std::ranges::sort(times);
    auto median = times[(times.size() - 1) / 2];
    if (offset_ < median - answered || offset_ > median - asked)
      offset_ = median - answered;
  }

private:
  std::atomic<time_us> offset_{0};
};

} // namespace parley
