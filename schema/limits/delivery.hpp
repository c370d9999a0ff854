#pragma once

#include <chrono>
#include <cstddef>

// The limits of delivery, receipts and the list.

namespace parley::limits {

using namespace std::chrono_literals;

/// Mentions of one conversation that are counted; nobody tells more apart.
inline constexpr size_t mentions_counted = 1000;

/// Rows of 64 messages each in which an unread count looks for those that are gone: a quarter of a
/// million messages.
inline constexpr size_t gone_rows_counted = 4096;

/// Unread messages of one conversation that a user has hidden or written, and that an unread count
/// leaves out.
inline constexpr size_t uncounted_rows = 4096;

/// The most recently changed messages of a conversation that the changes of a list can name.
inline constexpr size_t revisions_named = 32;

/// Earlier cursors for which a row names exactly the revised messages. Older ones get more.
inline constexpr size_t revision_checkpoints = 4;

/// Records that one request scans in a conversation, for a preview or a page of folded history.
inline constexpr size_t records_scanned = 16'384;

/// Changed rows are collected for this long before they are pushed.
inline constexpr auto row_updates_every = 250ms;

/// Messages and bytes that a device may leave unacknowledged.
inline constexpr size_t device_window = 256;
inline constexpr size_t device_window_bytes = 1 << 20;

/// Bytes read at once for a device that catches up.
inline constexpr size_t push_batch_bytes = 64 << 10;

/// Direct chats of a user, and rooms. They are counted separately, so that no room keeps people
/// from writing to each other.
inline constexpr size_t conversations_per_user = 1'000'000;

/// Rooms to which other people have added a user, who never wrote there. Beyond that, the user
/// leaves the oldest. Memberships that a backend made do not count.
inline constexpr size_t guest_rooms_per_user = 10'000;

/// Conversations that a user has left. Beyond that, the oldest is removed from the list.
inline constexpr size_t past_conversations = 10'000;

/// A conversation that was left is known for this long at least, however many there are: until
/// no copy of what let the user in can be on its way.
inline constexpr auto left_known_for = 1min;

/// Conversations outside a user's list that have the user's name; each is a row that erasing reads.
/// Beyond that only contacts and services can name the user in another one.
inline constexpr size_t unlisted_per_user = 50'000;

/// Conversations that a user pins: who has more on top finds none of them.
inline constexpr size_t pins_per_user = 100;

/// Conversations whose mentions are counted before others are served.
inline constexpr size_t mentions_counted_at_once = 256;

/// First resend to a device that does not acknowledge; doubles each time.
inline constexpr auto resend_after = 5s;

/// Share by which a resend is moved at random, so that a crowd spreads out.
inline constexpr double resend_jitter = 0.2;

/// Resends before the connection is closed.
inline constexpr unsigned resend_tries = 5;

/// Rooms and contacts that somebody leaves at a time who closes the account.
inline constexpr size_t left_at_once = 64;

/// An inbox without a device online is passivated soon: everything in it can
/// be read again.
inline constexpr auto inbox_idle = 10s;

/// Of a user with thousands of conversations an inbox looks at this many at a time, and pauses
/// for so long, unless what it waits for comes sooner: others need not wait for it.
inline constexpr size_t conversations_at_once = 500;
inline constexpr auto conversations_pause = 100ms;

/// In a list of at least `resting_list` conversations, idle ones of up to `resting_members` members
/// rest: they leave the inbox's memory, and their rooms write a note when they change.
inline constexpr size_t resting_list = 16;
inline constexpr size_t resting_members = 64;

/// While a device is online, a conversation rests after `rest_after` without activity. With more
/// than `active_conversations` that could rest, the time is `rest_soon_after`.
inline constexpr auto rest_after = 5min;
inline constexpr auto rest_soon_after = 2s;
inline constexpr size_t active_conversations = 256;

/// For a client without a connection, a list puts conversations to rest at most this often.
inline constexpr auto rest_every = 10s;

/// An inbox asks this many rooms for a rest in each `conversations_pause`. Each is woken for that.
inline constexpr size_t rests_at_once = 256;

/// After a message has ended a member's rest, the member's inbox has this long to subscribe before
/// it can miss typing indicators, receipts and signals.
inline constexpr auto subscribe_within = 2s;

/// In a cluster, a shard that leaves an inbox without a head for `absent_after` is absent: lists
/// and logins go on without it. That is longer than an election. The inbox then probes the shard.
inline constexpr auto absent_after = 2s;
inline constexpr auto probe_absent_every = 500ms;

/// A list's cursor is too old once more than this many conversations were removed behind it.
inline constexpr size_t removals_kept = 64;

/// Receipts of one member of a direct chat are sent at most this often ...
inline constexpr auto receipt_every = 100ms;

/// ... and of a room, where each one may go to every member.
inline constexpr auto room_receipt_every = 2s;

/// What should be in history and is not there is read again after this: a
/// follower of a shard is some milliseconds behind its leader.
inline constexpr auto read_again_after = 20ms;

} // namespace parley::limits
