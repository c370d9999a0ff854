#include "actors/core/room/moderation/forgetting.hpp"

#include "actors/core/base/farewell.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/rows/message_row.hpp"

#include <set>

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
    for (auto& span : extra.mention_spans)
      replace(span.user);
    replace(extra.forwarded);
    content->extra = std::make_shared<const wire::content_extra>(std::move(extra));
  }
  return found;
}

/// With such a version the row follows all that have names or titles.
void erase_copies(room_state& room, room_log& log, const record::wipe& what,
                  const std::vector<user_id>& holders) {
  for (auto some : parts_of(holders, limits::page_rows)) {
    record::outbox row{
      room.id, log.next_version(keys::outbox_of_absence), room.conversation->kind, {}};
    row.wipe = what;
    row.holders.assign(some.begin(), some.end());
    log.put_outbox({std::move(row), {}, 0});
    log.flush_if_complete();
  }
}

std::vector<user_id> holders_of_notices(const room_state& room) {
  std::set<user_id> all;
  for (auto& [user, member] : room.members.members())
    all.insert(nobody_in(shard_of(user)));
  return {all.begin(), all.end()};
}

record::wipe erased_title() {
  return {.by = std::string{service_name}, .titles = true};
}

/// They have the title, and the name of who invited.
template <class Is>
void take_back_invitations(room_state& room, room_log& log, Is is) {
  std::vector<user_id> guests;
  for (auto& [user, x] : room.members.outsiders())
    if (x.invited_by && is(x))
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
  take_back_invitations(room, log, [](const record::outsider&) { return true; });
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
  erase_copies(room, log, erased_title(), holders_of_notices(room));
  room.conversation->title = title;
  room.conversation->titled_by = {};
  room.conversation->titled_before.clear();
  log.put_conversation();
}

/// The title has changed since. Who left or was invited before that may still have the user's.
/// Nobody knows which title they have, so all earlier ones go.
void forget_earlier_titles(room_state& room, room_log& log) {
  auto renamed = room.conversation->titled_at;
  take_back_invitations(room, log, [renamed](auto& x) { return x.since <= renamed; });
  auto holders = holders_of_notices(room);
  for (auto& [user, member] : room.members.members())
    if (member.left != 0 && member.since <= renamed && !room.is_forgotten(user))
      holders.push_back(user);
  erase_copies(room, log, erased_title(), holders);
  room.conversation->titled_before.clear();
  log.put_conversation();
}

void forget_picture(room_state& room, room_log& log, const origin& by) {
  set_picture(room, log, {}, {});
  if (auto news = news_for_all_lists(room, log, by, {wire::event_kind::picture_changed, {}});
      !news.row.members.empty())
    log.put_outbox(std::move(news));
  log.flush();
}

/// Erases the reasons of the bans that `is_by_user`. The bans stay.
template <class Is>
void forget_reasons(room_state& room, room_log& log, Is is_by_user) {
  for (auto [user, ban] : room.members.outsiders())
    if (!ban.reason.empty() && is_by_user(ban)) {
      ban.reason.clear();
      ban.banned_by = {};
      room.members.put_outsider(user, ban, log.rows());
      log.flush_if_complete();
    }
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

bool take_name_out(frame& record, user_id user) {
  auto stored = wire::decode_server(record);
  if (!stored || !replace_name(std::get<wire::message>(stored->body), user))
    return false;
  record = wire::encode(*stored);
  return true;
}

void put_without_name(room_log& log, const row& x, user_id user) {
  auto messages = messages_of(x.value);
  auto changed = false;
  for (size_t i = 0; i < messages.size(); ++i)
    if (auto size = messages[i].size_bytes(); take_name_out(messages[i], user)) {
      changed = true;
      auto seq = keys::seq_at_end(x.key.bytes()) + i;
      log.note_revision(seq);
      log.note_size(seq, size, messages[i].size_bytes());
    }
  if (!changed)
    return;
  log.rows().put(x.key, join_messages(messages));
  log.note_row_change();
  log.flush_if_complete();
}

/// Before format 14 only the log knows who wrote the reason for a ban.
void forget_in_log(room_state& room, room_log& log, const record::wipe& what, const row& x) {
  auto stored = wire::decode_server(x.value);
  auto entry = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  auto event = entry != nullptr ? std::get_if<wire::event>(&entry->body) : nullptr;
  if (event == nullptr)
    return;
  auto has_words = what.all_words && !event->text.empty() && entry->time >= what.since
                   && std::ranges::count(what.users, entry->sender) != 0;
  if (has_words) {
    forget_reasons(room, log, [text = event->text](const record::outsider& ban) {
      return !ban.banned_by && ban.reason == text;
    });
    event->text = {};
  }
  if ((what.forget && replace_name(*entry, what.users.front())) || has_words)
    log.rows().put(x.key, wire::encode(*stored));
}

void forget_member(room_state& room, room_log& log, user_id user) {
  auto& conversation = *room.conversation;
  room.members.erase_outsider(user, log.rows());
  take_back_invitations(room, log,
                        [user](const record::outsider& x) { return x.invited_by == user; });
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
    forget_reasons(room, log, [&](const record::outsider& ban) {
      return ban.banned_by == user && ban.since >= what.since;
    });
    auto& x = room.conversation;
    if (x && x->pictured_by == user)
      forget_picture(room, log, on_behalf_of(what.by));
    if (!x || x->titled_at < what.since)
      continue;
    if (x->titled_by == user)
      forget_title(room, log, on_behalf_of(what.by));
    else if (may_have_titled(*x, user))
      forget_earlier_titles(room, log);
  }
}

void forget_name_in_notices(room_state& room, room_log& log, const record::wipe& what) {
  if (room.members.find(what.users.front()) != nullptr)
    erase_copies(room, log, what, holders_of_notices(room));
}

void forget_room_in_notices(room_state& room, room_log& log) {
  auto what = erased_title();
  what.all_words = true;
  if (!room.rules.upgrading)
    erase_copies(room, log, what, holders_of_notices(room));
}

} // namespace parley::core
