#pragma once

#include "persistence/backup/cluster/restore_point.hpp"

namespace parley {

/// Returns a sentence for each timeline of which `later` has changes that `kept` lacks, newest
/// first. Each names the timeline and the period. `timelines` are all records of their target.
std::vector<std::string> describe_abandoned(const backup_manifest& kept,
                                            const backup_manifest& later,
                                            const std::vector<timeline>& timelines);

/// The same for two states of one target. Timelines that cannot be read are left out.
std::vector<std::string> describe_abandoned(const stored_backup& kept, const stored_backup& later);

} // namespace parley
