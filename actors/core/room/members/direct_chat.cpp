#include "actors/core/room/members/direct_chat.hpp"

#include "actors/core/room/members/membership.hpp"
#include "actors/core/timeline/visibility.hpp"

namespace parley::core {

namespace {

bool blocks(const room_state& room, user_id user, user_id other) {
  return !room.rules.upgrading && room.relation.blocked_by(contact_relation::side_of(user, other));
}

void put_view(room_state& room, room_log& log, user_id user, const record::member& x,
              const std::string& title) {
  room.members.put(user, x, log.rows());
  if (x.left != 0)
    log.building().removed.push_back(user);
  log.put_outbox({{room.id,
                   room.relation.next_version(),
                   wire::conversation_kind::direct,
                   {{user, title, x.joined, x.left, x.before, x.earlier, false, x.headstart}}},
                  {},
                  0});
  log.put_conversation();
  log.flush_if_complete(); // Who is out is told of nothing that comes after.
}

bool looks_alike(const record::contact& a, const record::contact& b) {
  auto since = a.state == wire::contact_state::none || a.since == b.since;
  return a.state == b.state && since && a.blocked == b.blocked;
}

/// The row for each of the two for whom it looks different now.
record::outbox contact_changes(const room_state& room, const person& one, const person& other,
                               const contact_relation& before) {
  record::outbox result{
    room.id, room.relation.state().version, wire::conversation_kind::direct, {}};
  auto add = [&](user_id whose, const person& of) {
    auto side = contact_relation::side_of(whose, of.first);
    auto seen = room.relation.as_seen_by(side);
    if (looks_alike(seen, before.as_seen_by(side)))
      return;
    if (seen.state
        == wire::contact_state::none) // Kept from now on, against older news that is late.
      seen.since = room.now.trusted();
    seen.user = of.first;
    seen.name = of.second;
    result.contacts.push_back({whose, std::move(seen)});
  };
  add(one.first, other);
  add(other.first, one);
  return result;
}

void tell_without_greeting(room_state& room, room_log& log, const person& one, const person& other,
                           const contact_relation& before) {
  log.put_conversation();
  auto row = contact_changes(room, one, other, before);
  row.erases = true;
  if (!row.contacts.empty())
    log.put_outbox({std::move(row), {}, 0});
}

} // namespace

void make_direct(room_state& room, room_log& log, const origin& from, const person& to,
                 waiting views) {
  room.conversation =
    record::conversation{wire::conversation_kind::direct, {}, false, room.now.wall};
  log.put_conversation();
  outbox_added news{{room.id, 1, room.conversation->kind, {}}, {}, 0};
  auto add = [&](const person& who, const person& other, bool kept_out) {
    record::member member{who.second, false, 1};
    member.waits_from = kept_out ? 1 : 0;
    if (kept_out || blocks(room, who.first, other.first)) {
      shut_stay(member, 0);
      note_strangers(room, log, {who});
    } else {
      news.row.members.push_back({who.first, other.second, 1, 0, 0, {}});
    }
    room.members.put(who.first, member, log.rows());
  };
  person own{from.user, from.name};
  if (!from.is_service() && own.first != to.first)
    add(own, to, views == waiting::both);
  add(to, own, views != waiting::none && own.first != to.first);
  if (!news.row.members.empty())
    log.put_outbox(std::move(news));
}

void relist_direct(room_state& room, room_log& log) {
  record::outbox row{room.id, room.relation.next_version(), wire::conversation_kind::direct, {}};
  for (auto& [user, member] : room.members.members())
    if (member.left == 0)
      row.members.push_back(listed_as(room, user, room.members.find(room.other_than(user))->name));
  log.put_conversation();
  if (!row.members.empty())
    log.put_outbox({std::move(row), {}, 0});
}

void follow_block(room_state& room, room_log& log, user_id user, const person& other) {
  auto found = room.members.find(user);
  auto blocked = blocks(room, user, other.first);
  if (found == nullptr || (blocked && found->left != 0) || (!blocked && found->left == 0))
    return;
  auto member = *found;
  if (member.waits_from != 0) { // What came during the block never comes.
    member.waits_from = room.head + 1;
    member.before = room.ordinal;
    return room.members.put(user, member, log.rows());
  }
  blocked ? shut_stay(member, room.head) : open_stay(member, room.head + 1, room.ordinal);
  put_view(room, log, user, member, other.second);
}

void let_through(room_state& room, room_log& log, user_id user, const person& other) {
  auto found = room.members.find(user);
  if (found == nullptr || found->waits_from == 0 || blocks(room, user, other.first))
    return;
  auto member = *found;
  open_stay(member, std::exchange(member.waits_from, 0), member.before);
  put_view(room, log, user, member, other.second);
}

void tell_contacts(room_state& room, room_log& log, const contact_changer& by, const person& other,
                   const contact_relation& before) {
  auto& from = *by.request.from;
  log.put_conversation();
  auto row = contact_changes(room, {from.user, from.name}, other, before);
  for (auto& x : row.contacts)
    x.what.young = by.young && x.what.state == wire::contact_state::asked;
  if (!row.contacts.empty())
    log.put_outbox({std::move(row), from.session, by.answered ? by.request.what.number : 0});
  else if (by.answered)
    log.answer(by.request, wire::change{room.id, 0, false});
}

void forget_knock(room_state& room, room_log& log, user_id knocker) {
  if (room.members.find(knocker) == nullptr)
    return; // A service is no member, and never knocks.
  auto other = room.other_than(knocker);
  auto before = room.relation;
  if (!room.relation.forget_knock(contact_relation::side_of(knocker, other)))
    return;
  auto named = [&room](user_id x) { return person{x, room.members.find(x)->name}; };
  tell_without_greeting(room, log, named(knocker), named(other), before);
}

void forget_greeting(room_state& room, room_log& log, user_id from, time_us since) {
  auto before = room.relation;
  if (auto to = room.relation.forget_greeting(from, since))
    tell_without_greeting(room, log, {from, {}}, {to, {}}, before);
}

} // namespace parley::core
