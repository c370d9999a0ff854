#pragma once

#include "actors/core/jobs/job.hpp"

namespace parley::core {

/// Writes the catalog entries (schema/rows/catalog.hpp) of all accounts and conversations of a
/// shard, and the index of its users' files. Then it marks them as complete. It deletes nothing, so
/// it cannot undo what a room or inbox adds meanwhile. Each retention sweep begins it until then.
job index_shard(shard_id shard, uint16_t format);

} // namespace parley::core
