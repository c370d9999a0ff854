#pragma once

#include <chrono>
#include <cstddef>

// The limits of push notifications.

namespace parley::limits {

using namespace std::chrono_literals;

/// Sets of credentials, the name of one, and the hosts that the operator adds to one. All stand in
/// the row of webhooks.
inline constexpr size_t push_apps = 8;
inline constexpr size_t push_app_name_bytes = 32;
inline constexpr size_t push_hosts = 16;

/// How long a message may stay unread before it notifies, by default and at most.
inline constexpr auto push_delay = 3s;
inline constexpr auto push_delay_max = 30s;

/// A room waits so long for each member between two notes, so it wakes about 25 inboxes a second.
inline constexpr auto push_note_per_member = 40ms;

/// In a room with more members only mentions notify, unless its type has `push_every_message`.
inline constexpr size_t notified_members = 256;

/// The large rooms of one shard notify a page of this many members at most this often: 2,560
/// members a second.
inline constexpr size_t fan_out_page = 128;
inline constexpr auto fan_out_page_every = 50ms;

/// Rows of present and past members that tell a user's first token whether a room is that large.
inline constexpr size_t members_counted_for_push = 1024;

/// A call rings in rooms of up to so many members, at most this often, and for so long.
inline constexpr size_t ringing_members = 32;
inline constexpr auto ring_every = 5s;
inline constexpr auto ring_for = 45s;

/// Mentions in one conversation make a sound at most this often.
inline constexpr auto mention_sounds_every = 30s;

/// Messages among which an inbox picks the one to show, and conversations that it reviews at once.
inline constexpr size_t reviewed_messages = 32;
inline constexpr size_t reviews_at_once = 16;

/// A notification that has not reached its device by then is dropped.
inline constexpr auto push_life = 24h;

/// A token or the URL of a subscription, and each of a device's words for notifications.
inline constexpr size_t push_token_bytes = 2 << 10;
inline constexpr size_t push_words_bytes = 64;

/// The text and the title of a notification, and all that a provider is sent.
inline constexpr size_t push_text_bytes = 256;
inline constexpr size_t push_payload_bytes = 3993;

/// Notifications that one device may get in a minute, and its new tokens in an hour.
inline constexpr size_t pushes_per_minute = 20;
inline constexpr size_t push_registrations_per_hour = 10;

/// The wait of a device after a failure. It doubles with each further one.
inline constexpr auto push_retry_after = 10s;
inline constexpr auto push_retry_max = 5min;

/// Requests of one lane that are under way, and those that wait in memory. A lane is an app of APNs
/// or FCM, or a host of Web Push.
inline constexpr size_t push_lane_requests = 500;
inline constexpr size_t push_lane_queue = 4096;

/// A request returns to its inbox if it cannot leave in this time, or then gets no answer.
inline constexpr auto push_leaves_within = 5s;
inline constexpr auto push_answer_within = 10s;

/// A lane that has no connection, or whose key is refused, tries one request this often.
inline constexpr auto push_lane_probe_every = 10s;

/// The wait that Apple asks for after a status of 500 or more.
inline constexpr auto apns_retry_after = 15min;

} // namespace parley::limits
