#pragma once

#include "schema/limits/rooms.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace parley {

/// Which messages of a conversation are a member's: those of each stay, from
/// the event that let them in to the one that let them out. Works on a member
/// or a mailbox row.

/// Of a member of a direct chat who has not seen anything of it. It has ended, and is empty.
inline constexpr record::stay no_stay{2, 1};

template <class Row>
bool has_stay(const Row& x) {
  return x.joined != 0 && (x.left == 0 || x.joined <= x.left);
}

/// The last stay as clients see it. Without one it looks like a chat in which nothing was written.
template <class Row>
record::stay shown_stay(const Row& x) {
  return has_stay(x) ? record::stay{x.joined, x.left} : record::stay{1, 0};
}

/// Starts a new stay at `first`; the one before it becomes an earlier one.
template <class Row>
void begin_stay(Row& x, seq_t first) {
  if (has_stay(x))
    x.earlier.push_back({x.joined, x.left});
  if (x.earlier.size() > limits::stays_per_member)
    x.earlier.erase(x.earlier.begin());
  x.joined = first;
  x.left = 0;
}

/// Ends a stay in a direct chat. One in which nothing was written leaves no trace.
inline void shut_stay(record::member& x, seq_t head) {
  record::stay last{x.joined, head};
  if (x.joined > head)
    last = x.earlier.empty() ? no_stay : x.earlier.back();
  if (x.joined > head && !x.earlier.empty())
    x.earlier.pop_back();
  x.joined = last.first;
  x.left = last.last;
}

/// Begins a stay in a direct chat. If nothing was missed, the old stay goes on.
inline void open_stay(record::member& x, seq_t from, ordinal_t before) {
  if (has_stay(x) && x.left + 1 == from) {
    x.left = 0;
    return;
  }
  begin_stay(x, from);
  x.before = before;
}

/// The stay that `seq` is in, or else the next one.
template <class Row>
std::optional<record::stay> stay_at_or_after(const Row& x, seq_t seq) {
  for (auto& y : x.earlier)
    if (seq <= y.last)
      return y;
  if (x.left == 0 || std::max(seq, x.joined) <= x.left)
    return record::stay{x.joined, x.left};
  return std::nullopt;
}

/// The stay that `seq` is in, or else the one before.
template <class Row>
std::optional<record::stay> stay_at_or_before(const Row& x, seq_t seq) {
  if (x.joined <= seq)
    return record::stay{x.joined, x.left};
  for (auto y = x.earlier.rbegin(); y != x.earlier.rend(); ++y)
    if (y->first <= seq)
      return *y;
  return std::nullopt;
}

/// The first visible message from `seq` on; nothing if there can be none.
template <class Row>
std::optional<seq_t> visible_from(const Row& x, seq_t seq) {
  auto stay = stay_at_or_after(x, seq);
  return stay ? std::optional{std::max(seq, stay->first)} : std::nullopt;
}

/// The last visible message of a conversation that reaches to `head`.
template <class Row>
seq_t visible_end(const Row& x, seq_t head) {
  if (x.left == 0)
    return head;
  return has_stay(x) ? std::min(head, x.left) : 0;
}

/// The last record up to `head` that lies in a stay, or 0. After a block a stay may have none yet.
template <class Row>
seq_t last_in_stays(const Row& x, seq_t head) {
  if (auto end = visible_end(x, head); x.joined <= end)
    return end;
  return x.earlier.empty() ? 0 : x.earlier.back().last;
}

/// Whether the last stay goes on, and `head` lies in it.
template <class Row>
bool follows_head(const Row& x, seq_t head) {
  return x.left == 0 && x.joined <= head;
}

/// The first message that was ever visible.
template <class Row>
seq_t visible_begin(const Row& x) {
  if (!x.earlier.empty())
    return x.earlier.front().first;
  return has_stay(x) ? x.joined : 1;
}

/// Whether `seq` lies in a stay.
template <class Row>
bool is_in_stay(const Row& x, seq_t seq) {
  auto stay = stay_at_or_after(x, seq);
  return stay && stay->first <= seq;
}

/// Returns true if `seq` and all that is written behind it lie in one stay.
template <class Row>
bool sees_all_from(const Row& x, seq_t seq) {
  return x.left == 0 && x.joined <= seq;
}

} // namespace parley
