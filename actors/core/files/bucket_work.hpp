#pragma once

#include "actors/core/files/bucket_job.hpp"
#include "persistence/objects/file_bucket.hpp"

#include <functional>
#include <memory>
#include <string>

namespace parley::core {

/// Carries out the file replicator's jobs. Any thread may use it.
struct bucket_work {
  file_bucket& bucket;
  file_store& files;
  const row_view& rows;

  /// Returns the cluster's identity; null while that is not known.
  std::function<std::shared_ptr<const std::string>()> deployment;

  /// Blocks, and leaves the result in the job.
  void run(bucket_job& x) const;

private:
  status result_of(bucket_job& x) const;
  status move(const bucket_job& x) const;
  status erase(bucket_job& x) const;
  status sweep(const bucket_job& x) const;
};

} // namespace parley::core
