#pragma once

#include "actors/core/base/stagger.hpp"
#include "schema/limits/engine.hpp"

#include <chrono>

namespace parley {

/// Decides when cursors that have moved are written. The first changes after a quiet time are due
/// at once, so a lone message needs no timer. Further changes share one write in each
/// limits::cursor_write_after.
class cursor_pace {
public:
  using time = std::chrono::microseconds;

  template <class Tag>
  void note_change(wide_id<Tag> owner, time now) noexcept {
    if (now >= quiet_at_)
      at_once_ = limits::cursor_writes_at_once;
    quiet_at_ = now + limits::cursor_quiet_after;
    if (due_ != time::max())
      return;
    due_ = at_once_ != 0 ? now : next_staggered(owner, now, limits::cursor_write_after);
    at_once_ -= at_once_ != 0;
  }

  void note_written() noexcept {
    due_ = time::max();
  }

  /// Returns time::max() if nothing has moved.
  time due() const noexcept {
    return due_;
  }

private:
  time due_ = time::max();
  time quiet_at_ = time::min();
  unsigned at_once_ = 0;
};

} // namespace parley
