#pragma once

#include "persistence/backup/cluster/backup_target.hpp"

#include <optional>

namespace parley {

/// The facts in the name of a shipment. They suffice to find the spans that can be restored.
struct shipment_name {
  uint64_t incarnation = 0;
  uint64_t beat = 0;
  uint64_t previous = 0; ///< The beat of the shipment that it continues; 0: it begins a chain.
  time_us time = 0;      ///< The time of its beat.

  std::string path() const;

  /// Returns the beginning of the names of one node's pieces and files in this shipment.
  std::string prefix_of(node_id node) const;

  /// Reads the name of a shipment. In that of another object it finds only incarnation and beat.
  static std::optional<shipment_name> parse(const std::string& path);
};

/// Returns the first beat of the node that leads shard 0 in a term. A single node has term 0.
constexpr uint64_t first_beat_of(uint64_t term) noexcept {
  return term << 32;
}

/// The first shipment of a takeover continues this beat, which stands for the restored state.
inline constexpr uint64_t beat_of_restored_state = 1;

/// The objects of continuous backup. DO NOT CHANGE their names; the parts before NODE, and all
/// parts of a shipment's name, are 16 hexadecimal digits:
///
///   shipments/INCARNATION-BEAT-PREVIOUS-TIME    a shipment
///   changes/INCARNATION-BEAT.NODE.pNUMBER       a backup_piece with stamped entries
///   changes/INCARNATION-BEAT.NODE.fNUMBER.PART  a part of a user's file
///   damaged/chain-INCARNATION-BEAT              a verification failed at or before that shipment
namespace shipments {

inline constexpr std::string_view folder = "shipments/";
inline constexpr std::string_view changes_folder = "changes/";

/// Lists the shipments of an incarnation, by beat.
status list(backup_target& in, uint64_t incarnation, std::vector<shipment_name>& out);

status read(backup_target& in, const shipment_name& name, shipment& out);

/// Returns the shipments that follow the beat `after` without a gap, up to the newest one, or to
/// the one with the beat `last`. Two leaders may have continued one shipment, and then the later
/// one counts.
std::vector<shipment_name> chain_after(uint64_t after, const std::vector<shipment_name>& all,
                                       uint64_t last = UINT64_MAX);

/// Notes that the incarnation's newest shipment cannot be restored. Its leader then begins a new
/// chain, and makes a backup.
status note_damage(backup_target& in, uint64_t incarnation, const std::string& why);

/// Sets `beat` to that of the newest shipment with such a note, or to 0.
status find_damage(backup_target& in, uint64_t incarnation, uint64_t& beat);

inline constexpr std::string_view damage_prefix = "damaged/chain-";

} // namespace shipments

} // namespace parley
