#pragma once

#include "schema/limits/delivery.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <bit>
#include <vector>

// A message that was recalled or has disappeared keeps its ordinal, but is unread for nobody. Its
// room sets a bit for it. A message that one user has hidden, or has written without reading, gets
// a row for that user. Unread counts subtract both.

namespace parley::core {

inline uint64_t gone_bit(seq_t seq) noexcept {
  return uint64_t{1} << seq % keys::seqs_per_gone_row;
}

inline uint64_t gone_bits(const row& x) {
  return record::decode<record::counter>(x.value.bytes()).value_or(record::counter{}).value;
}

/// Returns the query for the gone messages behind `read`.
inline query gone_behind(conversation_id in, seq_t read) {
  return {keys::gone_from(in, read + 1), limits::gone_rows_counted};
}

/// Returns how many messages behind `read`, up to `head`, are gone by the rows of that query.
inline uint64_t count_gone(const std::vector<row>& found, seq_t read, seq_t head) {
  uint64_t result = 0;
  for (auto& x : found) {
    auto last = keys::seq_at_end(x.key.bytes());
    auto first = last + 1 - keys::seqs_per_gone_row;
    if (last <= read || first > head)
      continue;
    auto bits = gone_bits(x);
    if (first <= read)
      bits &= ~(gone_bit(read + 1) - 1);
    if (last > head)
      bits &= gone_bit(head + 1) - 1;
    result += static_cast<uint64_t>(std::popcount(bits));
  }
  return result;
}

/// Returns the query for the messages behind `read` that do not count for this user.
inline query uncounted_behind(conversation_id in, user_id user, seq_t read) {
  return {{keys::uncounted(in, user, read + 1), keys::uncounted(in, user, UINT64_MAX)},
          limits::uncounted_rows};
}

/// The results of both queries.
struct excluded_messages {
  std::vector<row> gone{};
  std::vector<row> uncounted{};

  /// Returns how many of the messages behind `read`, up to `head`, do not count.
  uint64_t count(seq_t read, seq_t head) const {
    auto result = count_gone(gone, read, head);
    for (auto& x : uncounted)
      if (auto seq = seq_of(x); read < seq && seq <= head && !is_gone(seq))
        ++result;
    return result;
  }

  /// Returns how many messages count from `first`, the oldest that retention keeps, up to the head.
  uint64_t counted_from(const wire::message& first, seq_t head, ordinal_t head_ordinal) const {
    auto counts =
      std::holds_alternative<wire::content>(first.body) && !first.apart && !is_uncounted(first.seq);
    return head_ordinal - std::min(head_ordinal, first.ordinal + count(first.seq, head))
           + (counts ? 1 : 0);
  }

  bool is_uncounted(seq_t seq) const {
    return std::ranges::binary_search(uncounted, seq, {}, seq_of);
  }

private:
  static seq_t seq_of(const row& x) {
    return keys::seq_at_end(x.key.bytes());
  }

  bool is_gone(seq_t seq) const {
    auto at = std::ranges::lower_bound(gone, seq, {}, seq_of);
    return at != gone.end() && seq_of(*at) - seq < keys::seqs_per_gone_row
           && (gone_bits(*at) & gone_bit(seq)) != 0;
  }
};

} // namespace parley::core
