#include "actors/core/room/members/absentees.hpp"

#include "actors/core/room/size_limits.hpp"
#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

absentees::absentees(room_state& room, room_log& log, const audience& online)
    : room_(room), log_(log), online_(online) {
  // nop
}

void absentees::load(const wire::message& last) {
  if (std::holds_alternative<wire::content>(last.body))
    last_ = {last.seq, last.ordinal, last.time, last.sender, std::string{last.sender_name}};
}

bool absentees::is_wanted() const noexcept {
  return room_.rules.notices || (room_.settings && room_.settings->wants(event_type::user_away));
}

void absentees::forget(user_id user) {
  noted_.erase(user);
}

void absentees::note(const origin& from, const wire::content& what) {
  if (!is_wanted())
    return;
  last_ = {room_.head + 1, room_.ordinal + 1, std::max(room_.last_time, room_.now.wall), from.user,
           from.name};
  std::set<user_id> mentioned;
  if (what.extra)
    for (auto given : wire::mentioned_in(*what.extra))
      if (auto name = normalize_name(given); name && room_.members.current(user_of(*name)))
        mentioned.insert(user_of(*name));
  std::vector<record::absence::user> absent;
  auto is_large = is_limited::notices(room_);
  auto note = [&](user_id user, bool by_name) {
    if (user == from.user || online_.has(user) || room_.members.find(user)->block_of(from.user))
      return;
    auto now = room_.now.steady;
    auto [at, fresh] = noted_.try_emplace(user);
    auto& last = at->second;
    auto is_time = fresh || now >= last.at + limits::note_again_after;
    auto rings = by_name && now >= last.mentioned_at + limits::mention_again_after;
    if (!is_time && !rings)
      return;
    last = {now, by_name ? now : last.mentioned_at};
    absent.push_back({user, by_name, !is_time || is_large});
  };
  if (is_large)
    for (auto user : mentioned)
      note(user, true);
  else
    for (auto& [user, member] : room_.members.members())
      if (member.left == 0)
        note(user, mentioned.contains(user) || (what.extra && what.extra->mention_all));
  put(std::move(absent));
}

void absentees::note_gone(user_id user) {
  if (!is_wanted() || room_.failed() || is_limited::notices(room_))
    return;
  auto member = room_.members.current(user);
  auto missed = member != nullptr && last_.by != user
                && std::max(member->truly.delivered, member->truly.read) < last_.seq;
  if (missed && noted_.try_emplace(user, noted{room_.now.steady}).second)
    put({{user, false}});
}

/// They missed the last message.
void absentees::put(std::vector<record::absence::user> users) {
  if (users.empty())
    return;
  outbox_added news{
    {room_.id, log_.next_version(keys::outbox_of_absence), room_.conversation->kind, {}}, {}, 0};
  news.row.absence = {room_.is_forgotten(last_.by) ? std::string{deleted_name} : last_.name,
                      last_.seq, last_.ordinal, last_.time, std::move(users)};
  log_.put_outbox(std::move(news));
}

} // namespace parley::core
