#include "actors/core/room/timeline/push_notes.hpp"

#include "actors/core/room/size_limits.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

void note_mentions(const wire::message& x, std::set<user_id>& out) {
  auto content = wire::content_of(x);
  if (content == nullptr || !content->extra)
    return;
  if (content->extra->mention_all)
    out.emplace();
  for (auto given : content->extra->mentions)
    if (auto name = normalize_name(given))
      out.insert(user_of(*name));
}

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
  if (is_limited::push(room_) && room_.conversation->notified_upto == 0) {
    room_.conversation->notified_upto = room_.head; // Releases before 0.5.0 did not record it.
    log_.put_conversation();
  }
  if (!is_limited::push(room_) || (x.extra && x.extra->mention_all))
    plan(seq, now);
  // Writing counts as reading, and the inbox is not told of it. In a large room its next review may
  // not read back as far as this message.
  if (is_large() && !online_.has(from.user))
    put({.seq = seq, .due = now, .users = {from.user}});
}

void push_notes::on_reply(const origin& from, std::vector<user_id> followers) {
  if (!is_wanted() || !is_limited::push(room_))
    return;
  std::erase(followers, from.user);
  put({.seq = room_.head + 1, .due = room_.now.trusted() + delay(), .users = std::move(followers)});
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

bool push_notes::may_have_notified_all(seq_t seq) const {
  auto upto = room_.conversation->notified_upto;
  return upto == 0 || seq <= upto;
}

void push_notes::on_redacted(seq_t seq, const std::set<user_id>& mentioned, bool is_reply) {
  if (!is_wanted() || !is_limited::push(room_))
    return;
  removal_notifies_all_ |= may_have_notified_all(seq) || mentioned.contains({}) || is_reply;
  put({.due = room_.now.trusted(), .users = {mentioned.begin(), mentioned.end()}});
}

/// Later messages have replaced the notification of an old one, unless it has a mention.
void push_notes::on_deleted(const std::vector<row>& records) {
  constexpr std::chrono::microseconds recent = limits::push_life;
  auto& conversation = *room_.conversation;
  if (!is_wanted() || conversation.dissolved || conversation.deleted || conversation.deletion != 0)
    return;
  auto now = room_.now.trusted();
  std::vector<user_id> users;
  seq_t last_for_all = 0;
  auto add_if_unread = [&](user_id user, seq_t seq) {
    if (auto member = room_.members.current(user); member != nullptr && member->truly.read < seq)
      users.push_back(user);
  };
  for (auto& row : records) {
    auto stored = wire::decode_server(row.value);
    if (!stored)
      continue;
    auto& x = std::get<wire::message>(stored->body);
    std::set<user_id> mentioned;
    note_mentions(x, mentioned);
    for (auto user : mentioned)
      add_if_unread(user, x.seq);
    auto is_recent = wire::content_of(x) != nullptr && now < x.time + recent.count();
    if (mentioned.contains({}) || x.seq == conversation.notified_upto
        || (is_recent && may_have_notified_all(x.seq)))
      last_for_all = x.seq;
  }
  if (last_for_all != 0 && is_large())
    return put_fan_out(room_.head, now + delay()); // It replaces those that have not begun.
  if (last_for_all != 0)
    for (auto& [user, member] : room_.members.members())
      add_if_unread(user, last_for_all);
  put({.due = now, .users = std::move(users)});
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
    if (is_large())
      put_fan_out(seq, now);
    else
      put({.seq = seq, .due = now, .users = members_behind(seq)});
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

bool push_notes::is_large() const noexcept {
  return room_.members.size() > limits::notified_members;
}

void push_notes::put_fan_out(seq_t seq, time_us due) {
  if (room_.rules.format >= record::format_with_large_rooms)
    put({.seq = seq, .due = due, .fan_out = true});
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
