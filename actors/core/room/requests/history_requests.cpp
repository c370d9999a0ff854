#include "actors/core/room/requests/history_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/room_access.hpp"
#include "actors/core/room/timeline/folded_scan.hpp"
#include "actors/core/room/timeline/threads.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/tombstone.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"

#include <algorithm>
#include <map>

namespace parley::core {

history_requests::history_requests(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads), presenter_(room, reads) {
  // nop
}

void history_requests::decide(const waiting_request& x, const wire::read_history& body) {
  find_since(x,
             {body.from, body.to == 0 ? UINT64_MAX : body.to, body.limit, body.back, body.shared,
              body.thread, body.pinned, body.folded, body.skip},
             body.since, body.until);
}

void history_requests::find_since(const waiting_request& x, excerpt what, time_us since,
                                  time_us until) {
  if (since == 0)
    return find_until(x, what, until);
  find_time(reader_for(x), room_.id, room_.first(), room_.committed_head, since,
            [this, x, what, until](seq_t found) mutable {
              what.from = std::max(what.from, found);
              find_until(x, what, until);
            });
}

void history_requests::find_until(const waiting_request& x, excerpt what, time_us until) {
  if (until == 0 || until == INT64_MAX)
    return show_excerpt(x, what);
  find_time(reader_for(x), room_.id, room_.first(), room_.committed_head, until + 1,
            [this, x, what](seq_t found) mutable {
              what.to = std::min(what.to, found - 1);
              show_excerpt(x, what);
            });
}

row_reader history_requests::reader_for(const waiting_request& x) {
  return [this, x](std::vector<query> queries, std::function<void(const rows&)> then) {
    reads_.load_for(x, std::move(queries), std::move(then));
  };
}

/// What the user may see of it, in one stay.
void history_requests::show_excerpt(const waiting_request& x, excerpt what) {
  if (is_hidden_from(room_, x)) // The room was deleted meanwhile.
    return log_.refuse(x, ec::unknown_conversation);
  auto seen = room_.view_of(*x.from, what.shared);
  auto last = visible_end(seen, room_.committed_head);
  what.to = std::min(what.to, last);
  what.from = std::max({what.from, visible_begin(seen), room_.first()});
  if (what.thread != 0 || what.pinned)
    return select(x, what);
  if (what.folded)
    return show_folded(x, what);
  auto stay = what.back ? stay_at_or_before(seen, what.to) : stay_at_or_after(seen, what.from);
  auto from = stay ? std::max(what.from, stay->first) : 1;
  auto to = stay && stay->last != 0 ? std::min(what.to, stay->last) : what.to;
  if (!stay || from > to)
    return log_.answer(x, wire::history_page{room_.id, last, {}, false, room_.conversation->first});
  if (!what.back)
    return load_page(x, what, from, to);
  auto rows = rows_of_page(what.limit);
  find_back(x, from, to, rows, limits::page_bytes,
            [this, x, what, to](seq_t found) { load_page(x, what, found, to); });
}

void history_requests::show_folded(const waiting_request& x, excerpt what) {
  auto show = [this, x, back = what.back](const std::vector<seq_t>& seqs, bool more) {
    auto end = more || seqs.empty() ? 0 : seqs.back();
    presenter_.present_each(x, seqs, [this, x, back, end](const std::vector<row>& shown) {
      answer(x, shown, back, end);
    });
  };
  scan_folded(reader_for(x),
              {room_.id, room_.view_of(*x.from, what.shared), what.from, what.to, what.back,
               rows_of_page(what.limit), what.skip},
              show);
}

/// Where so many rows and bytes begin that end at `to`; one row there is at least.
void history_requests::find_back(const waiting_request& x, seq_t from, seq_t to, size_t most,
                                 size_t bytes, const std::function<void(seq_t)>& then) {
  auto count = std::min({most, limits::rows_back, to - from + 1});
  auto first = to - count + 1;
  reads_.load_for(x, {{keys::messages(room_.id, first, to)}},
                  [this, x, from, most, bytes, count, first, then](const rows& found) {
                    auto& page = found.results[0];
                    auto left = bytes;
                    for (auto at = page.rbegin(); at != page.rend(); ++at) {
                      auto seq = keys::seq_at_end(at->key.bytes());
                      if (at->value.size_bytes() > left)
                        return then(left == limits::page_bytes ? seq : seq + 1);
                      left -= at->value.size_bytes();
                    }
                    if (first == from || count == most)
                      return then(first);
                    find_back(x, from, first - 1, most - count, left, then);
                  });
}

void history_requests::load_page(const waiting_request& x, excerpt what, seq_t from, seq_t to) {
  auto limit = rows_of_page(what.limit);
  reads_.load_for(x,
                  {{keys::messages(room_.id, from, to), limit, limits::page_bytes},
                   {keys::revised(room_.id, from, to), limit},
                   {keys::hidden(room_.id, x.from->user, from, to), limit}},
                  [this, x, what](const rows& found) { show_page(x, what, found); });
}

/// Whoever reads back has the last ones first, and where a page is full the others are
/// on the next.
void history_requests::show_page(const waiting_request& x, excerpt what, const rows& found) {
  presenter::stored_page page{found.results[0], found.results[1], found.results[2]};
  if (what.back)
    std::ranges::reverse(page.messages);
  presenter_.present_rows(x, page, [this, x, what](const std::vector<row>& shown) {
    answer(x, shown, what.back, what.back ? what.from : what.to);
  });
}

/// Reads the replies of a thread, or the pinned messages. The store reads no range backwards, so
/// the index of the whole excerpt is read.
void history_requests::select(const waiting_request& x, excerpt what) {
  if (what.thread == 0)
    return show_selected(x, what, room_.conversation->pins);
  reads_.load_for(
    x, {{keys::replies(room_.id, what.thread, what.from, what.to)}},
    [this, x, what](const rows& found) { show_selected(x, what, seqs_of(found.results[0])); });
}

void history_requests::show_selected(const waiting_request& x, excerpt what,
                                     std::vector<seq_t> seqs) {
  std::erase_if(seqs, [&, seen = room_.view_of(*x.from, what.shared)](seq_t seq) {
    return seq < what.from || seq > what.to || !is_in_stay(seen, seq)
           || (what.pinned && !std::ranges::binary_search(room_.conversation->pins, seq));
  });
  if (what.back)
    std::ranges::reverse(seqs);
  auto end = seqs.empty() ? 0 : seqs.back();
  seqs.resize(std::min({seqs.size(), rows_of_page(what.limit), limits::selected_per_page}));
  presenter_.present_each(x, seqs, [this, x, back = what.back, end](const std::vector<row>& shown) {
    answer(x, shown, back, end);
  });
}

/// There is more unless the last of `shown` has the seq `end`.
void history_requests::answer(const waiting_request& x, const std::vector<row>& shown, bool back,
                              seq_t end) {
  if (is_hidden_from(room_, x))
    return log_.refuse(x, ec::unknown_conversation);
  auto last = visible_end(room_.view_of(*x.from), room_.committed_head);
  auto more = !shown.empty() && keys::seq_at_end(shown.back().key.bytes()) != end;
  wire::history_page result{room_.id, last, {}, more, room_.conversation->first};
  for (auto& y : shown)
    result.records.push_back(y.value.bytes());
  if (room_.is_watchable() && room_.members.current(x.from->user) == nullptr)
    for (auto& y : shown)
      if (auto stored = wire::decode_server(y.value))
        room_.watched_senders.add(std::get<wire::message>(stored->body).sender);
  if (back)
    std::ranges::reverse(result.records);
  room_.out->answer(x.from->session, x.what.number,
                    wire::encode_answer(x.what.number, std::move(result)));
}

void history_requests::decide(const waiting_request& x, const wire::read_versions& body) {
  if (body.seq > room_.committed_head || !room_.sees(*x.from, body.seq))
    return log_.refuse(x, ec::unknown_message);
  reads_.load_for(x,
                  {{keys::messages(room_.id, body.seq, body.seq)},
                   {keys::revised(room_.id, body.seq, body.seq)},
                   {keys::hidden(room_.id, x.from->user, body.seq, body.seq)}},
                  [this, x, seq = body.seq](const rows& found) { show_versions(x, seq, found); });
}

void history_requests::show_versions(const waiting_request& x, seq_t seq, const rows& found) {
  if (found.results[0].empty() || !written(found.results[0][0].value) || !found.results[2].empty())
    return log_.refuse(x, ec::unknown_message);
  auto original = found.results[0][0].value;
  std::vector<seq_t> versions{seq};
  std::vector<query> edits;
  for (auto& y : found.results[1])
    if (auto now = room_.revised_for(*x.from, y))
      for (auto edit : now->edits) {
        versions.push_back(edit);
        edits.push_back({keys::messages(room_.id, edit, edit)});
      }
  auto answer = [this, x, seq, original, versions](const rows& edited) {
    std::vector<frame> records{original};
    for (auto& y : edited.results)
      records.push_back(y.empty() ? frame{} : y.front().value);
    auto author = written(original)->sender;
    wire::versions_page result{room_.id, seq, {}};
    for (size_t i = 0; i < records.size(); ++i) {
      if (records[i].bytes().empty())
        continue;
      if (i + 1 < records.size()
          && !room_.sees_earlier_version(*x.from, author, versions[i], versions[i + 1]))
        records[i] = tombstone_of(records[i], {wire::tombstone_kind::hidden, 0});
      result.records.push_back(records[i].bytes());
    }
    room_.out->answer(x.from->session, x.what.number,
                      wire::encode_answer(x.what.number, std::move(result)));
  };
  reads_.load_for(x, std::move(edits), std::move(answer));
}

} // namespace parley::core
