#include "actors/core/room/forgetting.hpp"

#include "actors/core/base/farewell.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/room/direct_chat.hpp"
#include "actors/core/room/membership.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/message_row.hpp"

namespace parley::core {

namespace {

bool is_name_of(user_id user, std::string_view given) {
  auto name = normalize_name(given);
  return name && user_of(*name) == user;
}

/// Whether there was something to replace.
bool replace_name(wire::message& x, user_id user) {
  auto found = false;
  auto replace = [&](std::string_view& given) {
    if (!is_name_of(user, given))
      return;
    given = deleted_name;
    found = true;
  };
  if (x.sender == user)
    replace(x.sender_name);
  if (auto event = std::get_if<wire::event>(&x.body))
    std::ranges::for_each(event->members, replace);
  auto change = std::get_if<wire::revision>(&x.body);
  auto content = change != nullptr ? &change->content : std::get_if<wire::content>(&x.body);
  if (content != nullptr && content->extra) {
    auto extra = *content->extra;
    std::ranges::for_each(extra.mentions, replace);
    replace(extra.forwarded);
    content->extra = std::make_shared<const wire::content_extra>(std::move(extra));
  }
  return found;
}

/// Those of `host`; of all, if that is nobody. They have the title, and the name of who invited.
void take_back_invitations(room_state& room, room_log& log, user_id host = {}) {
  std::vector<user_id> guests;
  for (auto& [user, x] : room.members.outsiders())
    if (x.invited_by && (!host || x.invited_by == host))
      guests.push_back(user);
  for (auto some : parts_of(guests, limits::page_rows)) {
    drop_outsiders(room, log, some, true);
    log.flush_if_complete();
  }
}

/// Past members have the title in their lists, too. Each outbox row needs an event, whose seq is
/// its version. The conversation's row comes last: a later life that finds the title begins again.
void forget_title(room_state& room, room_log& log, const origin& by) {
  const std::string title{deleted_name};
  take_back_invitations(room, log);
  std::vector<user_id> users;
  for (auto& [user, member] : room.members.members())
    if (!room.is_forgotten(user))
      users.push_back(user);
  for (auto some : parts_of(users, limits::renamed_members)) {
    auto seq = log.store(by, 0, wire::event{wire::event_kind::renamed, {}, title}).seq;
    record::outbox row{room.id, seq, room.conversation->kind, {}};
    for (auto user : some)
      row.members.push_back(listed_as(room, user, title));
    row.erases = true;
    log.put_outbox({std::move(row), {}, 0});
    log.flush_if_complete();
  }
  room.conversation->title = title;
  room.conversation->titled_by = {};
  log.put_conversation();
}

void say_farewell(room_state& room, room_log& log, user_id other, user_id gone) {
  record::outbox row{room.id, room.relation.next_version(), wire::conversation_kind::direct, {}};
  row.contacts = {{other, farewell_of(gone, room.now.wall)}};
  row.erases = true;
  log.put_outbox({std::move(row), {}, 0});
}

void take_leave_of(room_state& room, room_log& log, user_id other, user_id gone) {
  log.put_outbox({{room.id,
                   room.relation.next_version(),
                   wire::conversation_kind::direct,
                   {listed_as(room, other, std::string{deleted_name})}},
                  {},
                  0});
  say_farewell(room, log, other, gone);
}

} // namespace

bool names(const wire::message& record, user_id user) {
  auto copy = record;
  return replace_name(copy, user);
}

void put_without_name(room_log& log, const row& x, user_id user) {
  auto messages = messages_of(x.value);
  auto changed = false;
  for (auto& bytes : messages) {
    auto stored = wire::decode_server(bytes);
    if (auto& message = std::get<wire::message>(stored->body); replace_name(message, user)) {
      bytes = wire::encode_answer(0, message);
      changed = true;
    }
  }
  if (!changed)
    return;
  log.rows().put(x.key, join_messages(messages));
  log.flush_if_complete();
}

void forget_member(room_state& room, room_log& log, user_id user) {
  auto& conversation = *room.conversation;
  room.members.erase_outsider(user, log.rows());
  take_back_invitations(room, log, user);
  if (!room.is_direct() && room.members.current(user)) { // Let in while the account was closed.
    origin gone{.user = user, .name = std::string{deleted_name}};
    let_go(room, log,
           {std::make_shared<const origin>(std::move(gone)), {0, wire::leave{room.id}, {}}});
  }
  if (auto found = room.members.find(user)) {
    auto member = *found;
    member.name = deleted_name;
    room.members.put(user, member, log.rows());
  }
  if (is_name_of(user, conversation.creator))
    conversation.creator = deleted_name;
  if (is_name_of(user, conversation.offered_to))
    conversation.offered_to.clear();
  if (auto other = room.other_than(user);
      room.is_direct() && other != user && !room.is_forgotten(other))
    take_leave_of(room, log, other, user);
  log.put_conversation();
}

void forget_asker(room_state& room, room_log& log, user_id user) {
  if (auto other = room.relation.addressee_of(user)) {
    say_farewell(room, log, other, user);
    log.put_conversation();
  }
}

void forget_words(room_state& room, room_log& log, const record::wipe& what) {
  for (auto user : what.users) {
    forget_greeting(room, log, user, what.since);
    if (room.is_direct() && what.since == 0 && room.members.find(user) != nullptr)
      forget_knock(room, log, user); // Its message may have expired.
    if (auto& x = room.conversation; x && x->titled_by == user && x->titled_at >= what.since)
      forget_title(room, log, on_behalf_of(what.by));
  }
}

} // namespace parley::core
