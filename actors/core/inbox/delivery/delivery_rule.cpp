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

bool rests_for(const online_device& to, conversation_id id, const list_entry& x) {
  return to.is_ready() && x.rests() && x.is_held_by(to.id) && !to.conversations.contains(id);
}

device_progress& progress_of(online_device& to, conversation_id id, const list_entry& x) {
  auto start = std::max(visible_begin(x.box) - 1, x.box.imported);
  auto [at, added] = to.conversations.try_emplace(id, device_progress{start, start, start});
  auto& p = at->second;
  if (added && to.seeded && x.is_held_by(to.id))
    p = progress_at({x.box.rest.seq, 0, x.box.rest.seq}, x);
  if (p.acked < start) // What an older stay showed is forgotten.
    p.sent = p.acked = start;
  if (x.head_known && p.acked > x.visible_head()) { // Claimed on resume, never sent.
    p.sent = p.acked = x.visible_head();
    p.heard = std::min(p.heard, p.acked);
  }
  return p;
}

std::optional<seq_t> next_of(const list_entry& x, const device_progress& p) {
  auto from = std::max(p.sent + 1, x.first);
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
  auto next = std::max(p.acked + 1, x.first);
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
  }
  return result;
}

void learn_first(list_entry& of, const std::vector<row>& conversation) {
  for (auto& row : conversation)
    if (auto now = record::decode<record::conversation>(row.value.bytes()))
      of.first = std::max(of.first, now->first);
}

} // namespace parley::core
