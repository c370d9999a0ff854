#include "actors/core/room/requests/history_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/tombstone.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/codec.hpp"

#include <algorithm>
#include <map>

namespace parley::core {

namespace {

/// Format 9 tells in the timeline who asked, and who was refused, banned or muted. That is for
/// admins and for the user concerned; the sender of `asked` is who asked.
void hide_if_private(frame& record, const origin& reader) {
  auto stored = wire::decode_server(record);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  auto event = message != nullptr ? std::get_if<wire::event>(&message->body) : nullptr;
  if (event == nullptr || !moderation_log::is_private(event->kind)
      || std::ranges::count(event->members, reader.name) != 0)
    return;
  message->sender = user_of(service_name);
  message->sender_name = service_name;
  message->device = {};
  record = tombstone_of(*message, {wire::tombstone_kind::hidden, 0});
}

} // namespace

history_requests::history_requests(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads) {
  // nop
}

void history_requests::decide(const waiting_request& x, const wire::read_history& body) {
  find_since(x,
             {body.from, body.to == 0 ? UINT64_MAX : body.to, body.limit, body.back, body.shared},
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
  if (room_.is_hidden_from(x)) // The room was deleted meanwhile.
    return log_.refuse(x, ec::unknown_conversation);
  auto seen = room_.view_of(*x.from, what.shared);
  auto last = visible_end(seen, room_.committed_head);
  what.to = std::min(what.to, last);
  what.from = std::max({what.from, visible_begin(seen), room_.first()});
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
  auto seq_of = [](const row& y) { return keys::seq_at_end(y.key.bytes()); };
  auto comes_first = [back = what.back, seq_of](const row& y, const row& z) {
    return back ? seq_of(y) > seq_of(z) : seq_of(y) < seq_of(z);
  };
  auto page = found.results[0];
  auto revised = found.results[1];
  std::sort(page.begin(), page.end(), comes_first);
  std::sort(revised.begin(), revised.end(), comes_first);
  std::map<seq_t, record::revised> changed;
  std::vector<query> edits;
  for (auto& y : revised) {
    auto now = room_.revised_for(*x.from, y);
    if (!now || page.empty() || comes_first(page.back(), y))
      continue;
    if (edits.size() == limits::edited_per_page && !now->edits.empty()) {
      std::erase_if(page, [&](const row& z) { return !comes_first(z, y); });
      break;
    }
    if (!now->edits.empty())
      edits.push_back({keys::messages(room_.id, now->edits.back(), now->edits.back())});
    changed.emplace(seq_of(y), *std::move(now));
  }
  for (auto& y : found.results[2])
    for (auto& z : page)
      if (seq_of(z) == seq_of(y)) {
        z.value = tombstone_of(z.value, {wire::tombstone_kind::hidden, 0});
        changed.erase(seq_of(y));
      }
  auto answer = [this, x, what, page = std::move(page), changed,
                 seq_of](const rows& edited) mutable {
    std::map<seq_t, frame> last_edits;
    for (auto& y : edited.results)
      for (auto& z : y)
        last_edits[seq_of(z)] = z.value;
    if (room_.is_hidden_from(x))
      return log_.refuse(x, ec::unknown_conversation);
    auto last = visible_end(room_.view_of(*x.from), room_.committed_head);
    wire::history_page result{room_.id, last, {}, false, room_.conversation->first};
    auto has_secrets = !room_.is_direct() && !room_.has_rank_for(*x.from, permission::see_asking);
    size_t bytes = 0;
    for (auto& y : page) {
      if (has_secrets)
        hide_if_private(y.value, *x.from);
      if (auto at = changed.find(seq_of(y)); at != changed.end()) {
        auto& now = at->second;
        y.value = present(y.value, now, now.edits.empty() ? frame{} : last_edits[now.edits.back()]);
      }
      bytes += y.value.size_bytes();
      if (bytes > limits::page_bytes && !result.records.empty())
        break;
      result.records.push_back(y.value.bytes());
    }
    if (!result.records.empty())
      result.more = seq_of(page[result.records.size() - 1]) != (what.back ? what.from : what.to);
    if (what.back)
      std::reverse(result.records.begin(), result.records.end());
    room_.out->answer(x.from->session, x.what.number,
                      wire::encode_answer(x.what.number, std::move(result)));
  };
  reads_.load_for(x, std::move(edits), std::move(answer));
}

void history_requests::decide(const waiting_request& x, const wire::read_versions& body) {
  if (body.seq > room_.committed_head || !room_.sees(*x.from, body.seq))
    return log_.refuse(x, ec::unknown_message);
  reads_.load_for(
    x,
    {{keys::messages(room_.id, body.seq, body.seq)}, {keys::revised(room_.id, body.seq, body.seq)}},
    [this, x, seq = body.seq](const rows& found) { show_versions(x, seq, found); });
}

void history_requests::show_versions(const waiting_request& x, seq_t seq, const rows& found) {
  if (found.results[0].empty() || !written(found.results[0][0].value))
    return log_.refuse(x, ec::unknown_message);
  std::vector<query> edits;
  for (auto& y : found.results[1])
    if (auto now = room_.revised_for(*x.from, y))
      for (auto edit : now->edits)
        edits.push_back({keys::messages(room_.id, edit, edit)});
  auto answer = [this, x, seq, original = found.results[0][0].value](const rows& edited) {
    wire::versions_page result{room_.id, seq, {original.bytes()}};
    for (auto& y : edited.results)
      for (auto& z : y)
        result.records.push_back(z.value.bytes());
    room_.out->answer(x.from->session, x.what.number,
                      wire::encode_answer(x.what.number, std::move(result)));
  };
  reads_.load_for(x, std::move(edits), std::move(answer));
}

} // namespace parley::core
