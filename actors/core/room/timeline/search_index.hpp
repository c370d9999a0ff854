#pragma once

#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <string>
#include <vector>

namespace parley::core {

// A message is indexed in its own append. core/timeline/term_rows.hpp describes the rows.

using term_bitmaps = std::map<key, uint64_t>;

/// Returns the terms of messages with such files. These have rows also without --search.
std::vector<uint64_t> file_terms(wire::file_filter which);

/// What a search looks at; empty if clients have a kind of their own for it.
std::string searched_text(const wire::message& x);

/// Returns the terms of a text as the index stores them.
std::vector<uint64_t> numbers_of_terms(std::string_view text, bool prefixes);

/// The terms of a message, or of an edit of it. Those of a long text begin in appends of their own,
/// so this comes before all other rows of the message. A crash between leaves terms that find
/// nothing, because each hit is compared with the text.
void put_terms(room_state& room, room_log& log, seq_t seq, const wire::content& x);

/// Adds the queries for the bitmaps that erase_terms() needs, and updates, for this message.
void add_bitmap_queries(const room_state& room, const wire::message& x, std::vector<query>& out);

/// Of a message that is recalled. All of it is one append unless its edits were many and long;
/// then a crash may leave words that find nothing until the recall comes again.
void erase_terms(const room_state& room, room_log& log, seq_t seq,
                 const std::vector<std::string>& texts, term_bitmaps& bitmaps);

/// Erases the terms of dropped edits that no kept version has. The terms of edits are in no block.
void erase_edit_terms(const room_state& room, room_log& log, seq_t seq,
                      const std::vector<std::string>& dropped,
                      const std::vector<std::string>& kept);

} // namespace parley::core
