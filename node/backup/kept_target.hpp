#pragma once

#include "persistence/backup/cluster/backup_target.hpp"

#include <memory>
#include <mutex>
#include <stop_token>

namespace parley {

/// Keeps a target open from one shipment to the next, with its connections and its temporary
/// credentials. Any thread.
class kept_target {
public:
  /// Opens the target anew if its name or its key has changed.
  status open(const object_place& at, std::shared_ptr<backup_target>& out) {
    std::lock_guard lock{mutex_};
    if (!target_ || at.target != place_.target || at.key != place_.key) {
      std::unique_ptr<backup_target> opened;
      if (auto done = backup_target::open(at, stop_.get_token(), opened); !done.ok())
        return done;
      place_ = at;
      target_ = std::move(opened);
    }
    out = target_;
    return {};
  }

  /// Ends all requests, now and later.
  void stop() {
    stop_.request_stop();
  }

private:
  std::mutex mutex_;
  std::stop_source stop_;
  object_place place_;
  std::shared_ptr<backup_target> target_;
};

} // namespace parley
