#pragma once

#include "actors/core/cluster/link_route.hpp"
#include "actors/core/cluster/round_trip_meter.hpp"
#include "actors/core/mail/mail_codec.hpp"
#include "schema/peer/peer_frame.hpp"

#include <chrono>
#include <optional>
#include <unordered_map>
#include <vector>

namespace parley::core {

/// What a node is to other nodes.
struct node_self {
  uint64_t cluster = 0;
  node_id node;
  uint64_t life = 0;         ///< Start count.
  uint64_t disk = 0;         ///< As in record::node_identity.
  uint64_t founded_with = 0; ///< Likewise.
  uint64_t incarnation = 0;  ///< Its id.
  uint64_t parent_incarnation = parley::incarnation::unknown;
};

/// One node's end of what it exchanges with another: numbers what goes out,
/// bounds what is on its way, and notices on either side that something may
/// have been lost. The network below keeps order and may break at any time.
///
///   closed --connected--> open --disconnected, refused, window full, silence--> closed
///
/// What is said while the link is closed is lost, and the last that was said
/// before may be. Then the link that opens next has a new number, by which both
/// sides learn of it (`renewed`, `arrival::renewed`); whoever may have lost
/// something asks again. So nothing is kept for a node that is away.
///
/// Frames may also vanish without a disconnection: when the other side connects anew, CAF moves
/// to that connection and reports nothing. So a link whose other side speaks but confirms nothing
/// begins again, and a silent one sends an empty frame now and then.
///
/// What a link leaves unconfirmed may still wait in the connection. It counts against
/// limits::peer_unread_bytes until the other side has heard a later link.
///
/// If the direct path is down, other nodes relay the frames (link_route.hpp). A change of the route
/// begins a new link, so frames on the old route cannot overtake those on the new one.
class link {
public:
  using time = std::chrono::microseconds;

  /// What came in one frame.
  struct arrival {
    bool renewed = false; ///< What came before may not have been all.
    std::vector<node_message> messages;
    std::vector<node_mail> mails;
  };

  /// Links of a later life are newer.
  link(const node_self& self, node_id other);

  /// A node learns these after its start if it joins, or founds a restored cluster.
  void belong_to(uint64_t founded_with, uint64_t incarnation, uint64_t parent) noexcept {
    self_.founded_with = founded_with;
    self_.incarnation = incarnation;
    self_.parent_incarnation = parent;
  }

  /// Sets the beat of continuous backup that the next frames carry.
  void carry_beat(uint64_t beat) noexcept {
    beat_ = beat;
  }

  /// Frames show these cluster keys from now on. There is at least one.
  void show_keys(const std::vector<uint64_t>& keys) {
    self_.cluster = keys.front();
    other_keys_.assign(keys.begin() + 1, keys.end());
  }

  /// These two are about the direct connection.
  void connected(time now);
  void disconnected();

  /// Takes the best route that avoids the direct path, at each tick.
  void choose_route(const relay_route& detour, time now);

  /// The frames of take() go to the first of these nodes, or else to the other node.
  const relay_route& via() const noexcept {
    return route_.via();
  }

  link_state state(time now) const {
    return {open(now), route_.is_direct_path_up(now), !via().empty()};
  }

  /// Returns a frame for the direct connection of a relayed link, if one is due.
  std::optional<frame> probe(time now);

  /// The other side does not listen, now: what was on its way is lost. It is
  /// tried again with a new link, for the old one would never be confirmed.
  void refused(time now);

  /// Whether what is said now would go out.
  bool open(time now) const;

  /// Returns 0 until it is measured.
  time round_trip() const {
    return meter_.round_trip();
  }

  /// For an operator.
  facts describe(time now) const;

  /// In this order on the other side, messages before mail.
  void say(node_message x);
  void say(std::vector<node_mail>&& mails);

  /// The frames to send, of some limits::peer_frame_bytes each. Also says what
  /// arrived, if there is much to confirm or `confirm` asks for it.
  std::vector<frame> take(time now, bool confirm);

  /// Whether a new link began since the last question.
  bool renewed() noexcept;

  /// Takes in a frame of the other side that was admitted (admission.hpp).
  arrival hear(peer_frame&& x, time now);

private:
  bool has_path() const noexcept {
    return connected_ || !via().empty();
  }

  void change_path(time now);
  void begin(time now);
  peer_frame envelope(time now) const;
  void abandon();
  void take_confirmation(const peer_frame& x, time now);
  void pack(std::vector<frame>& out, time now);

  node_self self_;
  std::vector<uint64_t> other_keys_;
  node_id other_;
  bool connected_ = false;
  bool lost_ = false;
  bool renewed_ = false;
  round_trip_meter meter_;
  link_route route_;
  time probe_at_{};

  // What goes out.
  link_number link_;
  uint64_t beat_ = 0;
  uint64_t number_ = 0;
  uint64_t sent_ = 0;      ///< Bytes of messages and mail on this link ...
  uint64_t confirmed_ = 0; ///< ... and those that arrived.
  uint64_t abandoned_ = 0; ///< Bytes that earlier links left unconfirmed.
  time refused_until_{};
  time progress_at_{}; ///< When something was confirmed, or nothing was on its way.
  time packed_at_{};
  std::pair<link_number, uint64_t> reported_{}; ///< What the other side has taken ...
  time reported_at_{};                          ///< ... since then.
  std::vector<node_message> messages_;
  std::vector<node_mail> mails_;
  std::unordered_map<const burst*, size_t> tells_; ///< Where in mails_ a burst is told.

  // What comes in.
  link_number heard_link_ = 0;
  uint64_t heard_number_ = 0;
  uint64_t taken_ = 0;
  uint64_t taken_told_ = 0;
};

} // namespace parley::core
