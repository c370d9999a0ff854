#pragma once

#include <chrono>
#include <cstddef>

// The limits of messages, their changes and search.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of a text or custom body: a long e-mail, not a file.
inline constexpr size_t text_bytes = 16 << 10;

/// Members that one message mentions; each costs a row.
inline constexpr size_t mentions_per_message = 32;

/// Places of mentions in one text: each mentioned member may stand there twice.
inline constexpr size_t mention_spans_per_message = 64;

/// Bytes of the place of a mention: the @ and the longest display name. Clients show a name
/// instead, so a longer one could hide a text.
inline constexpr size_t mention_span_bytes = 129;

/// Bytes of a reaction: an emoji of a family with skin tones has 41.
inline constexpr size_t reaction_bytes = 64;

/// Different reactions to one message, and of one member to it: what fits below it
/// on a screen.
inline constexpr size_t reactions_per_message = 32;
inline constexpr size_t reactions_per_member = 8;

/// Edits of one message: a recall rewrites them all in one append, and they may be
/// texts of full length. A service's further edits each drop an older one.
inline constexpr size_t edits_per_message = 8;

/// Results of requests that have a name which a room keeps in memory; others are read again.
inline constexpr size_t named_results_in_memory = 4096;

/// A room loads all such results of a sender who has fewer, and then needs no read for a new name.
inline constexpr size_t named_results_scanned = 256;

/// Messages that somebody changes or changed which a room keeps in memory, and
/// members' reactions to them; others are read again.
inline constexpr size_t revised_in_memory = 256;

/// Rows that are read at a time to find where a page begins that ends somewhere: each
/// may be a text of full length.
inline constexpr size_t rows_back = 16;

/// Edited messages in one page: each is read for itself, and may be a text of full
/// length.
inline constexpr size_t edited_per_page = 16;

/// Messages that one request hides; each costs a row.
inline constexpr size_t hidden_per_request = 256;

/// Different words of a message that are indexed; each costs a row. A text of full length has
/// fewer, unless folding expands its letters. So many terms share one append.
inline constexpr size_t terms_per_message = 6000;
inline constexpr size_t terms_per_append = 512;

/// Texts up to this size are indexed in blocks. Erasing relies on it, so it must never shrink.
inline constexpr size_t block_indexed_bytes = 512;

/// Messages of a conversation that may wait to be indexed in blocks. Each search scans them.
inline constexpr size_t term_lists_per_conversation = 256;

/// Of a search: bytes of its text, its terms, messages in an answer, and postings of a
/// term that one request looks at.
inline constexpr size_t search_bytes = 256;
inline constexpr size_t search_terms = 16;
inline constexpr size_t found_rows = 50;
inline constexpr size_t postings_per_page = 1024;

/// Messages with the rarest word of a question that are older than what was read of the others:
/// so many are looked up by one request, each once for every word.
inline constexpr size_t postings_looked_up = 256;

/// The ring on disk of a device's results: slots, and results in one of them.
/// DO NOT CHANGE.
inline constexpr size_t client_id_slots = 256;
inline constexpr size_t client_ids_per_row = 16;

/// Results of sends that a room remembers per device: what a lap of the ring
/// leaves whole.
inline constexpr size_t client_id_window = client_id_slots - client_ids_per_row;

/// Devices whose results a room keeps in memory; others are read again.
inline constexpr size_t client_id_devices = 512;

/// Bytes of messages that share a row, unless one alone has more: what is read
/// to show any one of them.
inline constexpr size_t message_row_bytes = 16 << 10;

/// The preview of a picture, which is stored and pushed with its message: some 32 by 32 pixels.
inline constexpr size_t preview_bytes = 1 << 10;

/// A message may be edited and recalled by who sent it for so long: slips are
/// noticed on the day, and what was agreed must not change later. Services have no time limit.
inline constexpr auto edit_within = 24h;
inline constexpr auto recall_within = 48h;

/// A member's typing indicator is pushed at most this often.
inline constexpr auto typing_every = 2s;

} // namespace parley::limits
