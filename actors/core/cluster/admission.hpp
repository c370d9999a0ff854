#pragma once

#include "schema/peer/peer_frame.hpp"

#include <cstdint>
#include <optional>
#include <span>

namespace parley::core {

/// What the cluster map says of a node that sent something.
struct known_sender {
  bool member = false;
  bool removed = false;
  uint64_t disk = 0; ///< As in record::node_identity; 0: never seen.
};

/// The two reasons for which a node ends.
std::string why_removed(node_id x);
std::string why_another_disk(node_id x);

/// Returns true if the frame shows one of this node's cluster keys.
bool shares_a_key(const peer_frame& x, std::span<const uint64_t> own);

/// Why nothing is taken from who sent `x`; nothing if all is well. `format` is
/// that of this node's rows.
std::optional<peer_refusal> refusal_of(const peer_frame& x, uint64_t cluster, node_id self,
                                       uint16_t format, const known_sender& from);

/// Refuses a founder that began with other data than this one: their groups would agree on a log,
/// over different rows. `own` is as in record::node_identity. `own_parent` is the incarnation that
/// was restored: after rival takeovers, two timelines may have a state of the same moment.
std::optional<peer_refusal> refusal_of_founder(const peer_frame& x, uint64_t own,
                                               uint64_t own_parent);

/// Returns true unless the two ids are known to be of different incarnations. A founder whose id is
/// undrawn may be of any restored one: its backup's time tells them apart.
bool may_be_one_incarnation(uint64_t a, uint64_t b) noexcept;

/// Refuses a node of another incarnation, which may have the same cluster key and the same numbers
/// of nodes. Nothing else of its frames counts, not even a newer map.
std::optional<peer_refusal> refusal_of_incarnation(const peer_frame& x, uint64_t own);

/// The messages of a frame that is refused which count nevertheless: maps that name `self`, from
/// somebody whom its own map does not name. Whoever was away while all others were replaced
/// knows nobody else who could show one.
std::vector<node_message> maps_of_stranger(const peer_frame& x, uint64_t cluster, node_id self,
                                           const known_sender& from);

} // namespace parley::core
