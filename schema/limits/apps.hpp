#pragma once

#include <chrono>
#include <cstddef>

// The limits of an app's ids, data, directories and imports.

namespace parley::limits {

using namespace std::chrono_literals;

/// An app's id of a user, or its key of a room.
inline constexpr size_t app_id_bytes = 256;

/// The different ids and keys in one HTTP request.
inline constexpr size_t app_names_per_request = 300;

/// The app's JSON on a user, a room or a message, and on a membership: rooms hold all their members
/// in memory. A patch may be twice as long, for it also names what it removes.
inline constexpr size_t data_bytes = 2 << 10;
inline constexpr size_t member_data_bytes = 512;

/// Levels of such an object. With an answer around it, it stays within json_nesting.
inline constexpr size_t data_nesting = 8;

/// Members on a page that has their data, so that it stays near page_bytes.
inline constexpr size_t members_with_data = 100;

/// Each member's list has a copy of the tags of a room.
inline constexpr size_t tags_per_room = 8;
inline constexpr size_t tag_bytes = 32;

/// Members of a room that is created unless one has blocked another: each is asked about all.
inline constexpr size_t unblocked_members = 8;

/// The name of a directory, and the words of a name or title that each cost a row in it.
inline constexpr size_t directory_bytes = 64;
inline constexpr size_t directory_words = 4;

/// Further rows of a name or title in a script without spaces, one for each letter at which a
/// search may begin. Chinese, Japanese and Korean names have fewer letters.
inline constexpr size_t directory_endings = 12;

/// A search in a directory reads all shards. It needs a word of so many characters, compares so
/// many hits with their rows, and answers with so many.
inline constexpr size_t directory_prefix_letters = 2;
inline constexpr size_t directory_candidates = 200;
inline constexpr size_t directory_found = 50;

/// Rows that a search for several words reads for each word and shard: all of a word that 10,000
/// names share.
inline constexpr size_t directory_rows_compared = 256;

/// A user may search five times a second, as one types.
inline constexpr auto directory_search_every = 200ms;
inline constexpr unsigned directory_searches = 5;

/// With --search-prefixes a word also stands under so many of its first letters.
inline constexpr size_t prefix_letters = 3;

/// Messages and reactions, or members and bans, in one batch of an import.
inline constexpr size_t import_records = 256;

/// Scheduled messages on a page of an export, so that the longest ones fit a frame.
inline constexpr size_t exported_scheduled = 8;

/// The hidden messages of a member in an import or export: 32 KiB.
inline constexpr size_t hidden_per_member = 4096;

/// Members on a page of an export. Each costs a read.
inline constexpr size_t exported_members = 64;

/// An import ends by itself after so long without a batch, for orders to erase wait meanwhile.
inline constexpr auto import_given_up_after = 24h;

} // namespace parley::limits
