#include "actors/core/room/members/member_cursors.hpp"

#include "schema/codec.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

const record::member* member_cursors::merge(const receipt& x) {
  auto member = room_.members.cursors_of(x.user);
  if (member == nullptr)
    return nullptr;
  auto known = [head = room_.head](const record::reach& y) {
    return record::reach{std::min(y.delivered, head), std::min(y.read, head)};
  };
  auto changed = learn_blocks(*member, x);
  changed |= std::exchange(member->discreet, x.discreet) != x.discreet;
  changed |= member->truly.merge(known(x.truly));
  auto seen = member->shown.merge(known(x.shown));
  if (changed || seen)
    write_soon(x.user);
  return seen ? member : nullptr;
}

/// Whether that is news.
bool member_cursors::learn_blocks(record::member& of, const receipt& x) const {
  if (!x.blocked && of.blocks.empty())
    return false;
  std::vector<record::blocked_member> now;
  auto news = false;
  for (auto user : x.blocked ? *x.blocked : std::vector<user_id>{})
    if (auto known = of.block_of(user)) {
      now.push_back(*known);
    } else if (auto other = room_.members.find(user)) {
      now.push_back({user, of.shown, other->shown});
      news = true;
    }
  news |= now.size() != of.blocks.size();
  of.blocks = std::move(now);
  return news;
}

void member_cursors::note_sent(user_id user, seq_t seq, const audience& online) {
  auto member = room_.members.cursors_of(user);
  if (member == nullptr)
    return;
  member->truly.merge({seq, seq});
  member->shown.merge({seq, seq});
  for (auto& x : member->blocks)
    x.own.merge({seq, seq});
  if (online.size() == 2 && room_.is_direct())
    unwritten_.insert(user);
  else
    write_soon(user);
}

void member_cursors::write_soon(user_id user) {
  unwritten_.insert(user);
  pace_.note_change(room_.id, room_.now.steady);
}

void member_cursors::tell(user_id user, const audience& online) const {
  auto& member = *room_.members.find(user);
  auto discreet_ones = false;
  auto tell_to = [&](bool discreet, seq_t read) {
    wire::receipt news{room_.id, user, member.shown.delivered, read};
    online.tell_some(room_.id, {.bytes = wire::encode_answer(0, news), .slow = true},
                     room_.out->tells, [&](user_id to) {
                       auto other = to == user ? nullptr : room_.members.find(to);
                       if (other == nullptr || member.block_of(to) != nullptr
                           || other->block_of(user) != nullptr || !room_.shows_members_to(*other))
                         return false;
                       discreet_ones |= other->discreet;
                       return other->discreet == discreet;
                     });
  };
  tell_to(false, member.shown.read);
  if (discreet_ones && room_.is_direct()) // In rooms `delivered` moves with `read`.
    tell_to(true, 0);
}

void member_cursors::write(room_log& log) {
  pace_.note_written();
  auto users = std::exchange(unwritten_, {});
  std::erase_if(users, [this](user_id x) { return room_.members.find(x) == nullptr; });
  for (auto next = users.begin(); next != users.end();) {
    effect rows;
    while (next != users.end() && rows.weight() < limits::append_bytes)
      room_.members.write(*next++, rows);
    log.append_lazily(std::move(rows));
  }
}

} // namespace parley::core
