#include "actors/core/room/timeline/push_notes.hpp"

#include "actors/core/room/size_limits.hpp"
#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

time_us push_notes::delay() const noexcept {
  return time_us{room_.settings->push.delay_ms} * 1000;
}

void push_notes::note_message(const origin& from, const wire::content& x) {
  auto seq = room_.head + 1;
  auto now = room_.now.trusted();
  if (x.alert() == wire::alert::ring && takes_ring()) {
    auto others = members_behind(seq);
    std::erase(others, from.user);
    put({.seq = seq, .due = now, .ring = true, .users = std::move(others)});
  } else if (x.extra && !room_.is_direct()) {
    std::vector<user_id> mentioned;
    for (auto given : wire::mentioned_in(*x.extra))
      if (auto name = normalize_name(given))
        mentioned.push_back(user_of(*name));
    put({.seq = seq, .due = now + delay(), .users = std::move(mentioned)});
  }
  if (!is_limited::push(room_) || (x.extra && x.extra->mention_all))
    plan(seq, now);
  // Writing counts as reading, and the inbox is not told of it. In a large room its next review may
  // not read back as far as this message.
  if (room_.members.size() > limits::notified_members && !online_.has(from.user))
    put({.seq = seq, .due = now, .users = {from.user}});
}

bool push_notes::takes_ring() {
  if (is_limited::rings(room_) || room_.now.steady < next_ring_)
    return false;
  next_ring_ = room_.now.steady + limits::ring_every;
  return true;
}

bool push_notes::removal_concerns_all() {
  return is_wanted() && (std::exchange(removal_notifies_all_, false) || !is_limited::push(room_));
}

void push_notes::on_recall() {
  if (removal_concerns_all())
    plan(room_.head + 1, room_.now.trusted());
}

void push_notes::on_expiries() {
  if (removal_concerns_all())
    plan(room_.head, room_.last_time);
}

void push_notes::on_message_gone(seq_t seq) {
  removal_notifies_all_ |= is_wanted() && seq <= room_.conversation->notified_upto;
}

void push_notes::on_mentions_gone(std::vector<user_id> users) {
  if (!is_wanted() || !is_limited::push(room_))
    return;
  removal_notifies_all_ |= std::ranges::count(users, user_id{}) != 0;
  put({.due = room_.now.trusted(), .users = std::move(users)});
}

void push_notes::on_mentions_edited(std::vector<user_id> users) {
  if (is_wanted())
    put({.due = room_.now.trusted(), .users = std::move(users)});
}

void push_notes::on_hidden(user_id user) {
  if (is_wanted())
    put({.due = room_.now.trusted(), .users = {user}});
}

/// A note covers all before its seq, so it is never due sooner than that of an earlier message.
void push_notes::plan(seq_t seq, time_us written) {
  last_ = seq;
  last_time_ = std::min(std::max(last_time_, written), room_.now.trusted());
  if (room_.conversation->to_note != 0)
    return;
  room_.conversation->to_note = seq;
  constexpr std::chrono::microseconds longest_pause =
    limits::push_note_per_member * limits::notified_members;
  auto not_before = std::min(next_note_, room_.now.trusted() + longest_pause.count());
  log_.put_note_task(std::max({last_time_ + delay(), not_before, room_.now.trusted()}));
}

void push_notes::write_planned() {
  auto seq = std::exchange(room_.conversation->to_note, 0);
  auto now = room_.now.trusted();
  if (is_wanted()) {
    if (!is_limited::push(room_))
      room_.conversation->notified_upto = seq;
    if (room_.members.size() <= limits::notified_members)
      put({.seq = seq, .due = now, .users = members_behind(seq)});
    else if (room_.rules.format >= record::format_with_large_rooms)
      put({.seq = seq, .due = now, .fan_out = true});
    constexpr std::chrono::microseconds each = limits::push_note_per_member;
    next_note_ =
      now
      + each.count()
          * static_cast<time_us>(std::min(room_.members.size(), limits::notified_members));
    if (last_ == 0 && room_.head > seq)
      return plan(room_.head, room_.last_time);
    if (last_ > seq)
      return plan(last_, last_time_);
  }
  log_.put_conversation();
}

/// The inbox of a member who is online knows what that member has read or written.
std::vector<user_id> push_notes::members_behind(seq_t seq) const {
  std::vector<user_id> result;
  for (auto& [user, member] : room_.members.members())
    if (member.left == 0 && (member.truly.read < seq || !online_.has(user)))
      result.push_back(user);
  return result;
}

void push_notes::put(record::push_note x) {
  std::ranges::sort(x.users);
  x.users.erase(std::unique(x.users.begin(), x.users.end()), x.users.end());
  std::erase_if(x.users, [this](user_id user) { return room_.members.current(user) == nullptr; });
  if (x.empty())
    return;
  x.crowded = is_limited::push(room_);
  outbox_added news{
    {room_.id, log_.next_version(keys::outbox_of_absence), room_.conversation->kind, {}}, {}, 0};
  news.row.note = std::move(x);
  log_.put_outbox(std::move(news));
}

} // namespace parley::core
