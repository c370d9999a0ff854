#pragma once

#include "persistence/backup/cluster/backup_target.hpp"
#include "persistence/objects/timekeeper.hpp"
#include "schema/recovery.hpp"

// A timeline is a period in which one incarnation is the live one of a target. The original's first
// timeline has no record. Every later one has a number, which only one incarnation can win
// (docs/decisions/0102-timelines.md):
//
//   claim the next number -> fence all earlier timelines -> write the record -> serve
//
// DO NOT CHANGE the names; NUMBER and INCARNATION have 16 hexadecimal digits:
//
//   timelines/NUMBER-INCARNATION   a timeline_record, which is never encrypted
//   timelines/NUMBER.VOTE          a claim of the number; see agreement.hpp

namespace parley {

struct timeline {
  uint64_t number = 0;
  uint64_t id = 0; ///< Its incarnation.
  timeline_record record{};
  status state{}; ///< Why the record cannot be read.
};

/// Reads all records, oldest first. `last_number` also counts claims that have no record.
status read_timelines(backup_target& in, std::vector<timeline>& out, uint64_t& last_number);

/// Returns the first timeline of an incarnation that has a path, or null.
const timeline* find_start(const std::vector<timeline>& all, uint64_t id);

/// A deployment that wants to be the live one of a target.
struct timeline_claim {
  standing by;
  bool is_taking_over = false;        ///< An operator has ordered a takeover, which has not ended.
  const restore_note* note = nullptr; ///< Only if the deployment was restored from this target.
};

/// `note` may be null, or of another target.
timeline_claim claim_in(std::string_view target, const standing& by, const restore_note* note);

/// Makes the deployment's timeline the newest, if it is not: after a takeover, or after the undo of
/// one. Returns `revoked` if it is fenced, or has lost to another takeover. Copies and undecided
/// restores have no timeline, and get only the check for their fence.
status hold_timeline(backup_target& in, const timeline_claim& claim, const timekeeper& clock);

} // namespace parley
