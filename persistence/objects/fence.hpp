#pragma once

#include "persistence/objects/checked_objects.hpp"
#include "schema/incarnation.hpp"

// A fence is an object in a bucket or in a backup target, by which a takeover ends an older
// incarnation. DO NOT CHANGE its name: fenced/DEPLOYMENT-INCARNATION, both in hexadecimal. It is
// never encrypted, and only its existence counts.

namespace parley {

/// Fences `whom` in the name of `by`.
status put_fence(checked_objects& in, const standing& by, uint64_t whom);

/// Fences `x` itself, which has lost to another takeover.
status put_lost_fence(checked_objects& in, const standing& x);

/// Returns `revoked` with the reason if the incarnation of `x` is fenced.
status check_fence(checked_objects& in, const standing& x);

} // namespace parley
