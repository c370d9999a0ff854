#pragma once

#include "actors/core/mail/actions.hpp"

#include <chrono>
#include <unordered_map>

namespace parley::core {

/// The ages of notifications that were returned to their inboxes, and wait on disk. Only metrics
/// need them. A device counts until it has another result, or its next attempt is overdue.
class returned_jobs {
public:
  using time = std::chrono::microseconds;

  void note(const push_job& job, const push_result& result, const moment& now);

  /// Returns the greatest age that one of them had at its last attempt.
  time oldest(time now);

  bool empty() const noexcept {
    return devices_.empty();
  }

private:
  struct entry {
    time age;
    time until;
  };

  std::unordered_map<size_t, entry> devices_; ///< By a hash of the token.
};

} // namespace parley::core
