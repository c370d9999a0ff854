#pragma once

#include "actors/core/mail/mail.hpp"
#include "schema/limits/people.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace parley::core {

/// The users whose profiles a connection has got. It keeps 32 bits of each id, so it may rarely
/// mistake one user for another. The client then asks for that profile.
class sent_profiles {
public:
  /// Returns true if the user is new.
  bool add(user_id user) {
    auto digest = profile_digest(user);
    auto at = std::ranges::lower_bound(digests_, digest);
    if (at != digests_.end() && *at == digest)
      return false;
    if (digests_.size() == limits::profiles_per_connection)
      digests_ = {digest};
    else
      digests_.insert(at, digest);
    return true;
  }

  /// Returns the changed users whose profiles the connection has got.
  std::vector<user_id> among(const changed_profiles& x) const {
    std::vector<user_id> result;
    for (auto digest : digests_)
      for (auto user : std::ranges::equal_range(*x.users, digest, {}, profile_digest))
        result.push_back(user);
    return result;
  }

private:
  std::vector<uint32_t> digests_; ///< Sorted.
};

} // namespace parley::core
