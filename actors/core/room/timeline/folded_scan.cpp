#include "actors/core/room/timeline/folded_scan.hpp"

#include "actors/core/timeline/member_events.hpp"
#include "schema/codec.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// Only its ordinal tells the tombstone of a message from that of an edit or a reaction.
std::vector<seq_t> timeline_records(const std::vector<row>& records, seq_t from,
                                    wire::skipped_events skip) {
  std::vector<seq_t> result;
  ordinal_t before = 0;
  for (auto& row : records) {
    auto stored = wire::decode_server(row.value);
    if (!stored)
      continue;
    auto& x = std::get<wire::message>(stored->body);
    auto is_message = std::exchange(before, x.ordinal) != x.ordinal
                      && !std::holds_alternative<wire::revision>(x.body);
    auto event = std::get_if<wire::event>(&x.body);
    if (x.seq >= from && x.aside == 0 && !x.apart
        && (event != nullptr ? !is_skipped(*event, skip) : is_message))
      result.push_back(x.seq);
  }
  return result;
}

/// Returns the next records to read, which lie in one stay.
std::optional<record::stay> next_window(const folded_scan& x) {
  auto stay = x.back ? stay_at_or_before(x.view, x.to) : stay_at_or_after(x.view, x.from);
  if (!stay)
    return std::nullopt;
  auto from = std::max(x.from, stay->first);
  auto to = stay->last == 0 ? x.to : std::min(x.to, stay->last);
  if (from > to)
    return std::nullopt;
  auto span = std::min<seq_t>(to - from, limits::rows_back - 1);
  return x.back ? record::stay{to - span, to} : record::stay{from, from + span};
}

} // namespace

void scan_folded(const row_reader& read, folded_scan x,
                 const std::function<void(const std::vector<seq_t>&, bool)>& then) {
  auto window = next_window(x);
  if (window && x.scanned >= limits::records_scanned)
    x.found.push_back(x.back ? window->last : window->first);
  if (!window || x.found.size() > x.limit || x.scanned >= limits::records_scanned) {
    auto more = window || x.found.size() > x.limit;
    x.found.resize(std::min(x.found.size(), x.limit));
    return then(x.found, more);
  }
  auto [from, to] = *window;
  x.scanned += to - from + 1;
  if (x.back)
    x.to = from - 1;
  else
    x.from = to + 1;
  query records{keys::messages(x.conversation, std::max<seq_t>(from - 1, 1), to)};
  read({records}, [read, x = std::move(x), first = from, then](const rows& found) mutable {
    auto seqs = timeline_records(found.results[0], first, x.skip);
    if (x.back)
      std::ranges::reverse(seqs);
    x.found.insert(x.found.end(), seqs.begin(), seqs.end());
    scan_folded(read, std::move(x), then);
  });
}

} // namespace parley::core
