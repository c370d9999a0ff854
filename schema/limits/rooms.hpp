#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of rooms, retention and broadcasts.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of a room's announcement: some paragraphs; every page of members has it.
inline constexpr size_t announcement_bytes = 2048;

/// A room that is awake has all of its members in memory.
inline constexpr size_t members_per_room = 100'000;
/// Members whose lists get a room's new title, tags or picture from one outbox row.
inline constexpr size_t renamed_members = 400;

/// Who may ask to be let into a room, or be banned from it, at a time; a room has
/// them all in memory.
inline constexpr size_t outsiders_per_room = 10'000;

/// Users of whom a room remembers that they gave it a title before. Beyond that, erasing anybody
/// erases the earlier titles.
inline constexpr size_t earlier_titles = 256;

/// Stays of one member in one room that are remembered; what an older one
/// showed is no longer theirs.
inline constexpr size_t stays_per_member = 16;

/// A room that nobody used this long is passivated.
inline constexpr auto room_idle = 10min;

/// Receipts are pushed while at most this many members are online. A message causes one receipt
/// from each of them to each other.
inline constexpr size_t receipt_members = 32;

/// Typing indicators are pushed while at most this many members are online.
inline constexpr size_t typing_members = 100;

/// Members of a room that tells who has read a message: it looks at each of them for
/// every question, and nobody looks through more.
inline constexpr size_t readers_members = 1000;

/// How long messages may be kept at most, besides for ever: a hundred years.
inline constexpr uint64_t retention_seconds_max = 100ull * 365 * 24 * 3600;

/// Messages that are over are looked for this often in a room that is awake ...
inline constexpr auto retention_every = 10s;

/// ... and in those that sleep, a page of this many at a time, this often.
inline constexpr auto retention_sweep_every = 1h;
inline constexpr size_t retention_page = 256;
inline constexpr auto retention_page_every = 1s;

/// When search is turned on, a shard reads so many conversations this often, and has so many of
/// them index their earlier messages at a time.
inline constexpr size_t search_sweep_page = 64;
inline constexpr auto search_sweep_every = 250ms;
inline constexpr size_t search_sweep_rooms = 4;

/// After so many reads it goes on past a conversation, which then is large or cannot be read.
inline constexpr unsigned search_sweep_waits = 40;

/// A broadcast goes to so many users at a time, and that this often: 5,000 a second.
/// Their chats and inboxes are awake for ten seconds, at some 4 KB each.
inline constexpr size_t broadcast_page = 256;
inline constexpr auto broadcast_page_every = 50ms;

/// Rooms of up to this many members note who is away when something is written; larger
/// ones, whom it mentions.
inline constexpr size_t noticed_members = 256;

/// Who is away and was noted is noted again after this.
inline constexpr auto note_again_after = 10min;

/// Mentions that a notice counts.
inline constexpr size_t noticed_mentions = 1000;

} // namespace parley::limits
