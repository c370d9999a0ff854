#pragma once

#include "schema/keys.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"

#include <optional>
#include <span>
#include <vector>

// A room's index of the records that each user has written or is named in, so that wipes and
// exports need not read the whole history. DO NOT CHANGE: it is on disk.
//
// An entry stands for the record at its seq, or for a whole block if that is the block's last seq.
// A writer gets one entry for each block, so most messages add no row. Direct chats have no index.

namespace parley::core {

/// Returns the names among the members, mentions and forwarded sender of a record.
std::vector<std::string_view> names_to_erase(const wire::message& x);

namespace involvement {

inline constexpr seq_t block_size = 1024;

/// Returns the seq of the entry for the whole block that has this seq.
constexpr seq_t block_of(seq_t seq) noexcept {
  return seq | (block_size - 1);
}

/// Returns the seq of the entry for the sender of a record. Events are rare, and joining a room
/// must not involve a user in a whole block.
inline seq_t entry_of_sender(const wire::message& x) noexcept {
  auto event = std::get_if<wire::event>(&x.body);
  return event != nullptr && x.aside == 0 ? x.seq : block_of(x.seq);
}

/// Puts the entries of the users whom a record names.
void put_named(const wire::message& x, effect& rows);

void put(conversation_id in, user_id user, seq_t entry, effect& rows);

/// Returns true if the index has all records from `from` on.
inline bool covers(const record::conversation& x, seq_t from) noexcept {
  return x.involved_from != 0 && from >= x.involved_from;
}

/// Reads the next entries of a user.
query entries_from(conversation_id in, user_id user, seq_t from);

struct span {
  seq_t first = 0;
  seq_t last = 0;
};

/// Returns the next records to read, from the results of such queries. Nothing is left if there are
/// none.
std::optional<span> next_span(std::span<const std::vector<row>> entries, seq_t from);

} // namespace involvement

} // namespace parley::core
