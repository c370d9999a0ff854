#pragma once

#include "actors/directory.hpp"
#include "persistence/objects/file_bucket.hpp"

#include <array>
#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

namespace parley {

/// Moves the files in the bucket to the first key, once all nodes write with that. Each node does
/// so for the shards that it leads, and hears from the others which are done. It has a thread of
/// its own, because that may take days.
class file_rekeyer {
public:
  struct progress {
    shard_set shards{}; ///< Their files need no older key.
    bool ended = false; ///< Nor does anything else in the bucket.
    std::string failure{};

    /// Returns why the older keys cannot go yet, or an empty text.
    std::string need() const;
  };

  /// A stop of the node must end the requests of `bucket`.
  file_rekeyer(std::shared_ptr<file_bucket> bucket, shared_keys keys,
               std::shared_ptr<const store> disk, directory_ptr dir);

  /// Returns how far it has come with the present keys. Any thread may call it.
  progress now() const;

private:
  using clock = std::chrono::steady_clock;

  void look(const std::stop_token& stop);
  status rekey(const standing& by, const std::stop_token& stop);
  status check_owner(const standing& by) const;

  std::shared_ptr<file_bucket> bucket_;
  shared_keys keys_;
  std::shared_ptr<const store> disk_;
  directory_ptr dir_;
  clock::time_point resume_at_;
  std::array<clock::time_point, shard_count> due_{};

  mutable std::mutex mutex_; ///< Only the thread changes the next two.
  key_list begun_with_;
  progress progress_;

  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
