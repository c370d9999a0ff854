#pragma once

#include <chrono>

// The limits of retries to outside services: S3, push providers and webhooks.

namespace parley::limits {

using namespace std::chrono_literals;

/// The share by which a pause before a retry varies at random, so that clients spread out.
inline constexpr double retry_jitter = 0.2;

/// A push provider's `Retry-After` holds a device's notifications back for at most this time.
inline constexpr auto push_retry_after_max = 1h;

/// Each throttled request lowers the limit of requests in flight by this many, and each accepted
/// one raises it by one. So the limit falls if more than a third are throttled.
inline constexpr unsigned throttled_request_cost = 2;

/// While that limit is below half and is used up, one more request may start this often.
inline constexpr auto throttled_probe_every = 1s;

/// The whole limit returns with the first accepted request after so long without throttling.
inline constexpr auto throttling_ends_after = 1min;

} // namespace parley::limits
