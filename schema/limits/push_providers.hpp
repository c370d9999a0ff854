#pragma once

#include <chrono>
#include <cstddef>

// The limits of requests to push providers.

namespace parley::limits {

using namespace std::chrono_literals;

/// The key of a push app, in PEM: RSA of 4,096 bits fits. And each of its other settings.
inline constexpr size_t push_key_bytes = 4 << 10;
inline constexpr size_t push_setting_bytes = 255;

/// RFC 7518 demands so many bits of a key for RS256.
inline constexpr int push_rsa_bits = 2048;

/// Apple refuses a signature that is an hour old, and a new one within 20 minutes of the last.
inline constexpr auto apns_signature_for = 45min;

/// The life of an assertion for Google, and the most that is believed of an access token.
inline constexpr auto fcm_access_for = 1h;

/// FCM passes so many notification messages to a device at once, and then one in this time.
inline constexpr unsigned fcm_collapsible_burst = 20;
inline constexpr auto fcm_collapsible_every = 3min;

/// The wait that FCM asks for after a status of 429 without Retry-After.
inline constexpr auto fcm_retry_after = 60s;

/// The life of a signature for Web Push; RFC 8292 allows a day. It is used for half of that.
inline constexpr auto vapid_signature_for = 12h;

/// Lanes for the Web Push hosts that only users have named. Windows alone has some dozens of hosts.
inline constexpr size_t push_user_lanes = 128;

/// A lane keeps this share of its requests free of a conversation that has sent more notifications
/// in a row than a small room has members.
inline constexpr size_t push_lane_reserve_percent = 20;

/// Large rooms notify no further members while a lane has so many notifications queued, unless its
/// provider has accepted none for the time after that. A failed provider must not delay the others.
inline constexpr size_t push_lane_backlog = 128;
inline constexpr auto push_lane_stalled_after = 5s;

/// An unused lane is forgotten after this time, which is longer than the waits of devices.
inline constexpr auto push_lane_idle = 20min;

/// Devices whose notification was returned, and counts for the age of the oldest one.
inline constexpr size_t push_returns_counted = 4096;

/// How often that age is computed while notifications wait.
inline constexpr auto push_figures_every = 1s;

/// The time for finding a provider's address, and for a connection with TLS. It leaves time to
/// report the failure within push_answer_within.
inline constexpr auto push_connect_within = 4s;

/// The headers and the body of an answer. An access token of Google may have 2 KiB.
inline constexpr size_t push_answer_bytes = 16 << 10;

/// Connections of one lane, without and with HTTP/2. Hosts take at least 100 requests on each of
/// the latter.
inline constexpr size_t push_lane_connections = 64;
inline constexpr size_t push_lane_shared_connections = 8;

/// Hosts that have connections or a thread that resolves their name: more than there are lanes.
inline constexpr size_t push_channels = 512;

/// How long the addresses of a provider are used before its name is resolved again.
inline constexpr auto push_address_for = 60s;

/// Requests wait for the answer to the first one on a new connection, but no longer than this. It
/// shows whether the host has HTTP/2, and Apple takes only one until it has seen a valid signature.
inline constexpr auto push_first_request_for = 500ms;

} // namespace parley::limits
