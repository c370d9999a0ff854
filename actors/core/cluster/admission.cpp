#include "actors/core/cluster/admission.hpp"

#include "schema/limits/secrets.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>

namespace parley::core {

std::string why_removed(node_id x) {
  return "node " + std::to_string(x.value)
         + " was removed from the cluster; its data can be deleted";
}

std::string why_another_disk(node_id x) {
  return "the cluster knows node " + std::to_string(x.value)
         + " with another disk; a node that lost its disk needs a new number";
}

bool shares_a_key(const peer_frame& x, std::span<const uint64_t> own) {
  auto is_own = [own](uint64_t key) { return std::ranges::count(own, key) != 0; };
  auto is_guessing = x.other_keys.size() > 2 * limits::keys_per_file;
  return is_own(x.cluster) || (!is_guessing && std::ranges::any_of(x.other_keys, is_own));
}

std::optional<peer_refusal> refusal_of(const peer_frame& x, uint64_t cluster, node_id self,
                                       uint16_t format, const known_sender& from) {
  auto name = "node " + std::to_string(x.from.value);
  if (x.cluster != cluster)
    return peer_refusal{"this is another cluster: is the cluster key the same?", false};
  if (x.version != peer_version)
    return peer_refusal{"this node speaks version " + std::to_string(peer_version)
                          + " of the protocol between nodes, and " + name + " version "
                          + std::to_string(x.version),
                        false};
  if (x.to && x.to != self)
    return peer_refusal{"node " + std::to_string(self.value) + " listens here, not node "
                          + std::to_string(x.to.value),
                        false};
  if (from.removed)
    return peer_refusal{why_removed(x.from), true};
  if (!from.member)
    return peer_refusal{name + " is not in the cluster: let it join (parleyctl cluster join)",
                        false};
  if (from.disk != 0 && from.disk != x.disk)
    return peer_refusal{why_another_disk(x.from), true};
  if (x.reads < format)
    return peer_refusal{"rows of this cluster have format " + std::to_string(format) + ", and "
                          + name + " knows " + std::to_string(x.reads),
                        false};
  return std::nullopt;
}

std::optional<peer_refusal> refusal_of_founder(const peer_frame& x, uint64_t own,
                                               uint64_t own_parent) {
  auto has_other_parent = x.parent_incarnation != own_parent && own_parent != incarnation::unknown
                          && x.parent_incarnation != incarnation::unknown;
  if (own == 0 || x.founded_with == 0 || (x.founded_with == own && !has_other_parent))
    return std::nullopt;
  auto in_words = [](uint64_t data) {
    return data == record::node_identity::founded_empty
             ? "no data"
             : "the backup of " + in_utc(static_cast<time_us>(data));
  };
  return peer_refusal{
    "node " + std::to_string(x.from.value) + " began with " + in_words(x.founded_with)
      + ", and this one with "
      + (x.founded_with == own ? "another timeline's backup of that time" : in_words(own))
      + ": all founders need the same --restore, and nodes from before the restore must stop",
    false};
}

bool may_be_one_incarnation(uint64_t a, uint64_t b) noexcept {
  if (a == b || a == incarnation::unknown || b == incarnation::unknown)
    return true;
  return (a == incarnation::undrawn || b == incarnation::undrawn) && a != incarnation::original
         && b != incarnation::original;
}

std::optional<peer_refusal> refusal_of_incarnation(const peer_frame& x, uint64_t own) {
  if (may_be_one_incarnation(x.incarnation, own))
    return std::nullopt;
  auto in_words = [](uint64_t id) {
    return id == incarnation::undrawn ? "a new restore" : name_of_incarnation(id);
  };
  return peer_refusal{"node " + std::to_string(x.from.value) + " belongs to "
                        + in_words(x.incarnation) + ", and this one to " + in_words(own)
                        + ": stop the nodes of the cluster that the restore has replaced",
                      false};
}

std::vector<node_message> maps_of_stranger(const peer_frame& x, uint64_t cluster, node_id self,
                                           const known_sender& from) {
  std::vector<node_message> result;
  if (from.member || from.removed || x.cluster != cluster || x.version != peer_version)
    return result;
  for (auto& message : x.messages) {
    if (message.kind != node_message_kind::map)
      continue;
    auto map = decode_cluster_map(message.bytes.bytes()); // Or another cluster has the same key.
    if (map && (map->find(self) != nullptr || map->was_removed(self)))
      result.push_back(message);
  }
  return result;
}

} // namespace parley::core
