#include "actors/core/inbox/delivery/delivery_rule.hpp"

#include <algorithm>

#include "actors/core/timeline/shown_rows.hpp"

namespace parley::core {

device_progress progress_at(const record::cursor& at, const list_entry& x) {
  device_progress result{at.seq, at.seq, at.seq};
  result.heard = at.heard(); // Or who keeps nothing would be told it all again.
  result.began = at.began;
  if (auto stay = stay_at_or_after(x.box, at.seq); stay && stay->first <= at.seq)
    result.announced = stay->first;
  return result;
}

seq_t start_of(const record::mailbox& box, device_id device, uint64_t seeded_at) {
  if (!box.rest)
    return 0;
  if (box.rest->number <= seeded_at)
    return box.rest->seq;
  auto at = std::ranges::find(box.rest->starts, device, &record::rest::start::device);
  return at == box.rest->starts.end() ? 0 : at->seq;
}

void apply_resume(online_device& to, conversation_id id, const list_entry& x) {
  for (auto held = std::ranges::lower_bound(to.resume, id, {}, &wire::cursor::conversation);
       held != to.resume.end() && held->conversation == id; ++held) {
    auto& p = progress_of(to, id, x);
    p.placed = true;
    p.heard = std::max(p.heard, held->seq);
    if (held->seq > p.acked)
      p.sent = p.acked = held->seq; // Clamped when the head is known.
  }
}

bool lacks_messages(const list_entry& x, const device_progress& p) {
  return p.acked != p.sent || next_of(x, p).value_or(UINT64_MAX) <= x.visible_head();
}

bool is_settled_for(const list_entry& x, const device_progress& p) {
  return !lacks_messages(x, p) && (x.box.left != 0 || p.heard <= std::max(p.began, x.delivered));
}

history_view view_of(const list_entry& x, const std::vector<row>& conversation) {
  auto room = conversation.empty() || x.box.joined <= 1
                ? std::nullopt
                : record::decode<record::conversation>(conversation.front().value.bytes());
  return history_view::of_member(x.box, room ? room->shared_from : 0);
}

device_progress& progress_of(online_device& to, conversation_id id, const list_entry& x) {
  auto start = std::max(visible_begin(x.box) - 1, x.box.imported);
  auto [at, added] = to.conversations.try_emplace(id, device_progress{start, start, start});
  auto& p = at->second;
  if (auto seq = added && to.seeded ? start_of(x.box, to.id, to.seeded_at) : 0; seq != 0)
    p = progress_at({seq, 0, seq}, x);
  if (p.acked < start) // What an older stay showed is forgotten.
    p.sent = p.acked = start;
  if (x.head_known && p.acked > x.visible_head()) { // Claimed on resume, never sent.
    p.sent = p.acked = x.visible_head();
    p.heard = std::min(p.heard, p.acked);
  }
  return p;
}

std::optional<seq_t> next_of(const list_entry& x, const device_progress& p) {
  auto from = std::max({p.sent + 1, x.first, p.skip_to});
  auto stay = stay_at_or_after(x.box, from);
  if (!stay)
    return std::nullopt;
  auto next = std::max(from, stay->first);
  auto begins = next == stay->first || next > p.sent + 1;
  if (begins && p.acked != p.sent)
    return std::nullopt;
  return next;
}

std::optional<record::stay> stay_ahead(const list_entry& x, const device_progress& p) {
  auto next = std::max({p.acked + 1, x.first, p.skip_to});
  auto stay = stay_at_or_after(x.box, next);
  if (stay && next > p.acked + 1)
    stay->first = std::max(stay->first, next);
  return stay;
}

wire::conversation describe(conversation_id id, const list_entry& x) {
  auto stay = shown_stay(x.box);
  auto read = visible_end(x.box, x.box.read_seq); // An empty stay has moved the cursor.
  wire::conversation result{id,         x.box.kind, x.box.title, x.visible_head(), read, x.unread(),
                            stay.first, stay.last,  {}};
  result.mentions = result.unread == 0 ? 0 : x.counted.mentions;
  result.active = x.active();
  result.sort_time = x.sort_time();
  result.thread_mentions = x.thread_mentions;
  result.pinned = x.box.settings.pinned;
  result.muted_until = x.box.settings.muted_until;
  result.hidden = x.hidden();
  result.tags = views_of(x.box.tags);
  result.picture = x.box.picture;
  result.sealed = x.box.sealed;
  result.unread_from = x.box.settings.unread_from;
  result.notify = x.box.settings.notify;
  return result;
}

wire::counts counts_of(conversation_id id, const list_entry& x) {
  auto row = describe(id, x);
  return {id, row.head, row.read, row.unread, row.mentions, row.unread_from};
}

wire::conversation describe_to(online_device& to, conversation_id id, const list_entry& x) {
  auto result = describe(id, x);
  if (!to.is_ready())
    return result; // It begins nowhere yet.
  auto& p = progress_of(to, id, x);
  if (auto stay = stay_ahead(x, p)) {
    result.first_seq = stay->first;
    result.last_seq = stay->last;
    result.next = std::max(stay->first, p.acked + 1);
    auto next = visible_from(x.box, p.acked + 1);
    result.trimmed = next && *next < x.first;
    result.skipped = p.skip_to > p.acked + 1;
    if (result.skipped) // History still has what was skipped.
      result.first_seq =
        std::max(stay_at_or_after(x.box, result.next).value_or(*stay).first, x.first);
  }
  return result;
}

void learn_first(list_entry& of, const std::vector<row>& conversation) {
  for (auto& row : conversation)
    if (auto now = record::decode<record::conversation>(row.value.bytes()))
      of.learn_changes(0, now->first);
}

} // namespace parley::core
