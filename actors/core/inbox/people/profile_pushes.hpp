#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <vector>

// Profiles that a device gets without a request: those of new senders, and those that have changed
// (decisions 119 and 125).

namespace parley::core {

/// Pushes the profiles of these senders, as a page with their messages would have them. It pushes
/// nothing if they cannot be read.
void push_profiles(inbox_state& state, inbox_io& io, const origin_ptr& to,
                   const std::vector<user_id>& senders);

/// Pushes the profile of a live message's sender to the devices that cannot ask for it: a confined
/// user may ask only for derived names, and a live room has no page with its senders.
void introduce_live_sender(inbox_state& state, inbox_io& io, const frame& live);

/// Pushes the profiles that have changed since the device got them. They stay outdated while its
/// window is full or their shard does not answer, and `profiles_retry_at` is then set.
void push_outdated_profiles(inbox_state& state, inbox_io& io, online_device& to);

/// Calls push_outdated_profiles() for all devices, if that is due.
void retry_outdated_profiles(inbox_state& state, inbox_io& io);

/// Tells all shards that this user's profile has changed. The change must be durable.
void announce_profile_change(inbox_state& state);

} // namespace parley::core
