#pragma once

#include "actors/core/mail/actions.hpp"
#include "schema/limits/people.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <set>
#include <vector>

namespace parley::core {

/// Collects the users of all shards whose profiles have changed, so that this shard tells each of
/// its inboxes once for all of them. Nothing is stored.
class profile_changes {
public:
  void add(user_id user, std::chrono::microseconds now, size_t awake_inboxes) {
    if (users_.empty())
      due_ = now
             + std::max<std::chrono::microseconds>(limits::profile_changes_delay,
                                                   limits::profile_changes_per_inbox
                                                     * static_cast<int64_t>(awake_inboxes));
    if (users_.size() < limits::profile_changes)
      users_.insert(user);
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return due_;
  }

  changed_profiles take() {
    std::vector<user_id> sorted{users_.begin(), users_.end()};
    std::ranges::stable_sort(sorted, {}, profile_digest);
    *this = {};
    return {std::make_shared<const std::vector<user_id>>(std::move(sorted))};
  }

private:
  std::set<user_id> users_;
  std::chrono::microseconds due_ = never;
};

} // namespace parley::core
