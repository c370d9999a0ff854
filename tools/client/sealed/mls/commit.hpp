#pragma once

#include "tools/client/sealed/mls/group.hpp"

// Commits (RFC 9420, 12.4): PublicMessages of a member, with Add and Remove proposals by value.

namespace parley::sealing {

struct proposals {
  leaf_indices removed{};
  std::vector<key_package> added{};

  bool empty() const noexcept {
    return removed.empty() && added.empty();
  }
};

struct made_commit {
  group next; ///< The committer's group, once the node has accepted the commit.
  bytes commit;
  bytes welcome; ///< Empty if no device is added.
};

/// Each commit made here renews the committer's path. The caller has checked the packages.
made_commit make_commit(const group& before, const author& by, const proposals& changes);

/// Also refuses a commit that removes this device.
group apply_commit(const group& before, view commit, leaf_check accept = check_profile);

} // namespace parley::sealing
