#pragma once

#include "tools/client/sealed/device_state.hpp"
#include "tools/client/sealed/mls/commit.hpp"

// The devices that belong in a group, and the commit that puts them there.

namespace parley::sealing {

/// A member's keys, as the node names them.
struct member_keys {
  bytes identity{};
  std::map<bytes, bytes> packages{}; ///< By public device key.
};

using roster = std::map<user_id, member_keys>;

device_keys devices_in(const group& x);

/// Removes the leaves that are no device of a member under that member's identity, but never the
/// own one. Adds the devices that are missing. Skips a package that is invalid, expired, of another
/// user, identity or device, or has a key that the group has already.
proposals changes_towards(const roster& wanted, const group& from, time_us now);

} // namespace parley::sealing
