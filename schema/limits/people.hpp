#pragma once

#include <chrono>
#include <cstddef>

// The limits of profiles, contacts and presence.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of the greeting of who would like to be a contact, and of a remark: some
/// sentences; each is kept with every such row of a user.
inline constexpr size_t greeting_bytes = 512;
inline constexpr size_t remark_bytes = 256;

/// Of how a user wants to be called, and of where their picture is.
inline constexpr size_t display_name_bytes = 128;
inline constexpr size_t avatar_bytes = 512;

/// A file that is served as somebody's picture: every list of chats loads dozens of them.
inline constexpr size_t avatar_file_bytes = 256 << 10;

/// Of these a user's last ones are kept, and shown in one answer of some 40 KB.
inline constexpr size_t online_sessions_kept = 1024;

/// Who comes back so soon was there all the time.
inline constexpr auto online_gap = 60s;

/// How long somebody who does nothing was online is written this often, so that it is
/// not lost with a node: a write for each connection.
inline constexpr auto online_noted_every = 30min;

/// Contacts of a user, and others whom they block: more than anybody knows, and an
/// inbox has them all in memory.
inline constexpr size_t contacts_per_user = 5'000;

/// From this many rows on, a user's contacts have an index. Fewer rows are read directly.
inline constexpr size_t contacts_indexed_from = 64;

/// A connection remembers that it has got the profiles of so many users. Then it forgets all.
inline constexpr size_t profiles_per_connection = 1024;

/// A shard collects changed profiles for this long, or for `profile_changes_per_inbox` for each
/// inbox that is awake if that is longer. So telling the inboxes has a bounded cost.
inline constexpr auto profile_changes_delay = 1s;
inline constexpr auto profile_changes_per_inbox = 5ms;

/// A shard collects at most so many changed profiles at a time. Clients see further ones when they
/// next ask for them.
inline constexpr size_t profile_changes = 16'384;

/// An inbox tries this often to push a changed profile whose shard is down, or whose device has a
/// full window.
inline constexpr auto profile_retry_every = 5s;

/// Changed profiles in one push. So many of the largest size fit into `page_bytes`.
inline constexpr size_t profiles_per_push = 64;

/// Open requests of a user to be a contact, and of others to them: nobody looks
/// through more, and whoever asks a crowd is one who annoys it.
inline constexpr size_t contact_requests = 256;

/// Versions of contacts that are none any more which an inbox keeps, so that late
/// mail changes nothing; each for `contact_forgotten_after`.
inline constexpr size_t contacts_remembered = 1024;

/// Others whom one connection watches: more than a screen shows.
inline constexpr size_t watched_per_device = 256;

/// Others who watch a user without being a contact; each costs a letter when the user
/// comes or goes. Further ones get `too_many_watchers`.
inline constexpr size_t watchers_per_user = 1024;

/// Watchers that a shard remembers for users who sleep, 24 bytes each: a crowd that
/// watches strangers costs a node no more than 100 MiB. Further ones get `too_many_watchers`.
inline constexpr size_t watchers_per_shard = 64 << 10;

/// A request to be a contact that was not answered is over: who did not in a month
/// will not.
inline constexpr auto contact_request_for = 30 * 24h;

/// What is said of a contact that is none any more is forgotten: mail that is
/// still on its way is late by seconds.
inline constexpr auto contact_forgotten_after = 24h;

/// Shards look for such rows of users who do not come. There are up to two for each conversation.
inline constexpr auto contact_sweep_every = 24h;

/// Who has left is there for others a while longer: most come back at once, on another
/// network. So long also does somebody count as online of whom nothing is known since
/// another node leads them.
inline constexpr auto presence_grace = 6s;

/// A user's presence is told at most this often, however often it changes.
inline constexpr auto presence_every = 2s;

/// When somebody was last seen is written when they leave, and this often before, so
/// that a crash does not make it yesterday.
inline constexpr auto last_seen_every = 5min;

} // namespace parley::limits
