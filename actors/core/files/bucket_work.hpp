#pragma once

#include "actors/core/files/bucket_job.hpp"
#include "persistence/objects/file_bucket.hpp"

#include <functional>
#include <optional>

namespace parley::core {

/// Carries out the file replicator's jobs. Any thread may use it.
struct bucket_work {
  file_bucket& bucket;
  file_store& files;
  const row_view& rows;

  /// Returns nothing while the node does not know its incarnation and its settings.
  std::function<std::optional<standing>()> own_standing;

  /// Returns true while a takeover is asked for and not yet done.
  std::function<bool()> is_taking_over;

  /// Blocks, and leaves the result in the job.
  void run(bucket_job& x) const;

private:
  status result_of(bucket_job& x) const;
  status get(bucket_job& x) const;
  status put(const bucket_job& x, const standing& by) const;
  status erase(bucket_job& x, const standing& by) const;
  status sweep(bucket_job& x, const standing& by) const;
};

} // namespace parley::core
