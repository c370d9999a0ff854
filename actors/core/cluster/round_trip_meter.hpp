#pragma once

#include "schema/peer/peer_frame.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace parley::core {

/// Measures a link's round trip with the frames that cross it anyway, like TCP's timestamps
/// (RFC 7323). Each side returns the other's last stamp plus the time that it kept the stamp, so
/// the clocks need not agree.
class round_trip_meter {
public:
  using time = std::chrono::microseconds;

  void stamp(peer_frame& outgoing, time now) const;
  void take(const peer_frame& arrived, time now);

  /// Returns 0 before the first sample, and for a node of a release that returns no stamps.
  time round_trip() const;

private:
  std::optional<uint32_t> offset_; ///< The other side's last stamp minus the time of its arrival.
  time shortest_ = time::max();    ///< In this limits::round_trip_period.
  time shortest_before_ = time::max();
  time period_ends_{};
};

} // namespace parley::core
