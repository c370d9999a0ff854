#pragma once

#include "schema/keys.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"

#include <bit>
#include <vector>

// The rows of the search index (docs/decisions/0097-search-blocks.md). Each version of a message is
// in one of three forms, which all have the key of a posting. DO NOT CHANGE: they are on disk.
//
//   posting     term, seq     1: the message has the term
//   term list   0, seq        all terms of a recent message
//   bitmap      ~term, seq    the messages of a block that have the term; seq is the newest of them

namespace parley::core::term_rows {

inline constexpr seq_t block_size = 64;

constexpr seq_t block_begin(seq_t seq) noexcept {
  return seq - seq % block_size;
}

constexpr seq_t block_end(seq_t seq) noexcept {
  return block_begin(seq) + block_size;
}

constexpr uint64_t bit_of(seq_t seq) noexcept {
  return uint64_t{1} << seq % block_size;
}

/// Returns the newest message in a bitmap of the block that contains `seq`.
constexpr seq_t newest_in(uint64_t bits, seq_t seq) noexcept {
  return block_end(seq) - 1 - static_cast<seq_t>(std::countl_zero(bits));
}

inline seq_t seq_of(const row& x) {
  return ~keys::seq_at_end(x.key.bytes());
}

inline key list_key(conversation_id id, seq_t seq) {
  return keys::posting(id, 0, seq);
}

/// `from` is the conversation's `terms_from`. It keeps the scan away from deleted rows.
inline key_range lists(conversation_id id, seq_t from, seq_t before = UINT64_MAX) {
  return {list_key(id, before - 1), list_key(id, from - 1)};
}

inline std::vector<uint64_t> terms_in(const row& list) {
  return record::decode<record::term_list>(list.value.bytes()).value_or(record::term_list{}).terms;
}

inline key bitmap_key(conversation_id id, uint64_t term, seq_t newest) {
  return keys::posting(id, ~term, newest);
}

/// The bitmaps that may have a message up to `last`, newest first.
inline key_range bitmaps_upto(conversation_id id, uint64_t term, seq_t last) {
  return keys::postings(id, ~term, block_end(last));
}

/// The one bitmap that may have this message.
inline key_range bitmap_with(conversation_id id, uint64_t term, seq_t seq) {
  return {bitmap_key(id, term, block_end(seq) - 1), bitmap_key(id, term, seq - 1)};
}

/// Returns true if the conversation is to index its earlier messages up to `level`.
inline bool lacks_index(const record::conversation& x, record::search_level level) noexcept {
  return x.indexed < level && x.created != 0 && x.import_until == 0 && x.deletion == 0;
}

inline uint64_t bits_in(const row& bitmap) {
  return record::decode<record::counter>(bitmap.value.bytes()).value_or(record::counter{}).value;
}

} // namespace parley::core::term_rows
