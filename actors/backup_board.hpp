#pragma once

#include "schema/admin.hpp"

#include <atomic>
#include <mutex>
#include <string>
#include <utility>

namespace parley {

/// How the backup stands that is being made, or was made last: admin sessions begin one and
/// look, the archiver writes. So nobody waits for who waits for a disk. Any thread.
class backup_board {
public:
  /// The place for one that begins now; false if another one is being made.
  bool begin(std::string directory) {
    std::lock_guard lock{mutex_};
    if (now_.is == admin::backup_status::state::running)
      return false;
    now_ = {admin::backup_status::state::running, now_.count + 1, std::move(directory)};
    cancelled_ = false;
    return true;
  }

  /// Asks the running backup to end. Returns false if none runs.
  bool cancel() {
    std::lock_guard lock{mutex_};
    return cancelled_ = now_.is == admin::backup_status::state::running;
  }

  bool is_cancelled() const {
    std::lock_guard lock{mutex_};
    return cancelled_;
  }

  admin::backup_status now() const {
    std::lock_guard lock{mutex_};
    return now_;
  }

  /// Changes what is there.
  template <class Change>
  void write(Change change) {
    std::lock_guard lock{mutex_};
    change(now_);
  }

  /// The runs of `parleyctl compact` that the archiver has not finished.
  std::atomic<uint32_t> compactions{0};
  std::atomic<uint32_t> failed_compactions{0};

private:
  mutable std::mutex mutex_;
  admin::backup_status now_;
  bool cancelled_ = false;
};

} // namespace parley
