#pragma once

#include "schema/limits/cluster.hpp"
#include "schema/peer/peer_frame.hpp"

#include <chrono>
#include <optional>
#include <vector>

namespace parley::core {

/// The nodes that relay a frame, in order. Empty: the direct path.
using relay_route = std::vector<node_id>;

/// The state of this node's link to another one.
struct link_state {
  bool open = false;    ///< It takes frames.
  bool direct = false;  ///< Its direct path is up, in both directions.
  bool relayed = false; ///< It uses a detour.

  friend bool operator==(link_state, link_state) = default;
};

/// Decides whether a link uses its direct path or is relayed.
///
///   direct --down for limits::relay_after, while there is a detour--> relayed
///   direct <--up for limits::direct_again_after, or no detour-------- relayed
///
/// The direct path is up if frames arrive on it, and say that ours arrive too.
class link_route {
public:
  using time = std::chrono::microseconds;

  /// Takes a frame that came on the direct path.
  void take(const peer_frame& x, time now) noexcept {
    heard_until_ = now + limits::peer_silence;
    is_heard_ = x.hears_receiver;
  }

  void disconnected() noexcept {
    heard_until_ = {};
  }

  bool hears(time now) const noexcept {
    return now < heard_until_;
  }

  bool is_direct_path_up(time now) const noexcept {
    return hears(now) && is_heard_;
  }

  /// Takes the best route that avoids the direct path; it is empty if there is none. Returns true
  /// if via() has changed.
  bool choose(const relay_route& detour, time now);

  const relay_route& via() const noexcept {
    return via_;
  }

private:
  time heard_until_{};
  bool is_heard_ = false;
  relay_route via_;
  time switch_at_ = time::max();
};

/// Returns the node to which `self` must pass a relayed frame, or nothing if it is not to relay it.
std::optional<node_id> next_hop(const peer_frame& x, node_id self);

} // namespace parley::core
