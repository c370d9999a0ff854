#pragma once

#include "actors/core/jobs/job.hpp"

// The only writers of a shard's daily and total usage (core/timeline/usage_rows.hpp).

namespace parley::core {

/// Adds the rows of the periods that have ended to the sums, and deletes them in the same append.
job sum_usage(shard_id shard, time_us now);

/// Deletes the usage of a tenant that is being deleted.
job delete_usage(shard_id shard, const std::string& tenant);

} // namespace parley::core
