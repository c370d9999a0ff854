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

  /// Takes the times that some of `nodes` nodes read between `asked` and `answered` on this node's
  /// clock. Once a majority has answered, only a majority moves the time again. It moves to the
  /// earliest that they allow: a moment may have later changes than its name says, but must lack no
  /// earlier one.
  void adjust(std::vector<time_us> times, size_t nodes, time_us asked, time_us answered) {
    std::ranges::sort(times);
    auto is_ahead = [&](time_us x) { return offset_ < x - answered; };
    auto is_behind = [&](time_us x) { return offset_ > x - asked; };
    auto are_most = [&](auto test) {
      return 2 * static_cast<size_t>(std::ranges::count_if(times, test)) > nodes;
    };
    if (times.empty() || (is_set_ && !are_most(is_ahead) && !are_most(is_behind)))
      return;
    is_set_ = 2 * times.size() > nodes;
    if (auto median = times[(times.size() - 1) / 2]; is_ahead(median) || is_behind(median))
      offset_ = median - answered;
  }

private:
  std::atomic<time_us> offset_{0};
  bool is_set_ = false;
};

} // namespace parley
