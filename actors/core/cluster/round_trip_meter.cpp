#include "actors/core/cluster/round_trip_meter.hpp"

#include "schema/limits/cluster.hpp"
#include "schema/limits/zones.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

void round_trip_meter::stamp(peer_frame& outgoing, time now) const {
  outgoing.stamp = static_cast<uint32_t>(now.count());
  outgoing.echo = offset_ ? outgoing.stamp + *offset_ : 0;
}

void round_trip_meter::take(const peer_frame& arrived, time now) {
  auto clock = static_cast<uint32_t>(now.count());
  if (arrived.stamp != 0)
    offset_ = arrived.stamp - clock;
  time sample{clock - arrived.echo};
  if (arrived.echo == 0 || sample > limits::peer_given_up_after)
    return; // The stamp may be from before a reboot.
  if (now >= period_ends_) {
    shortest_before_ = std::exchange(shortest_, time::max());
    period_ends_ = now + limits::round_trip_period;
  }
  shortest_ = std::min(shortest_, sample);
}

round_trip_meter::time round_trip_meter::round_trip() const {
  return shortest_ == time::max() ? time{} : std::min(shortest_, shortest_before_);
}

} // namespace parley::core
