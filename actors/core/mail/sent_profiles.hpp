#pragma once

#include "actors/core/mail/mail.hpp"
#include "schema/limits/people.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace parley::core {

/// The users whose profiles a connection has got, or the watchers of a room. It keeps 32 bits of
/// each id, so it may rarely mistake one user for another. The client then asks for that profile.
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

  /// Marks the changed users whose profiles the connection has got.
  void mark_outdated(const changed_profiles& x) {
    for (auto digest : digests_)
      for (auto user : std::ranges::equal_range(*x.users, digest, {}, profile_digest))
        mark_outdated(user);
  }

  void mark_outdated(user_id user) {
    auto at = std::ranges::lower_bound(outdated_, user);
    if ((at == outdated_.end() || *at != user)
        && outdated_.size() < limits::profiles_per_connection)
      outdated_.insert(at, user);
  }

  bool has_outdated() const noexcept {
    return !outdated_.empty();
  }

  std::vector<user_id> take_outdated() noexcept {
    return std::exchange(outdated_, {});
  }

private:
  std::vector<uint32_t> digests_; ///< Sorted.
  std::vector<user_id> outdated_; ///< Sorted. Their changed profiles are not pushed yet.
};

} // namespace parley::core
