#pragma once

#include "actors/directory.hpp"
#include "persistence/backup/cluster/backup_target.hpp"

#include <mutex>
#include <string>
#include <thread>

namespace parley {

/// Finds out whether the schedule's newest backup opens with the first key of --backup-key alone.
/// It asks the target on a thread of its own, and only while the node has several keys.
class backup_key_check {
public:
  backup_key_check(s3_options s3, shared_keys keys, directory_ptr dir);

  /// Returns why the other keys must stay, or an empty text. Any thread.
  std::string need() const;

private:
  void look(const std::stop_token& stop);

  s3_options s3_;
  shared_keys keys_;
  directory_ptr dir_;
  mutable std::mutex mutex_;
  object_place opened_; ///< The target and the key of the last look that succeeded.
  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
