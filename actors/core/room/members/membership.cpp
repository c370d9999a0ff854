#include "actors/core/room/members/membership.hpp"

#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/timeline/read_position.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"
#include "schema/limits/sealed.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// Counts that the member has come back by themselves.
void count_return(record::member& x, time_us now) {
  if (std::exchange(x.returned_on, day_of(now)) != day_of(now))
    x.returns = 0;
  ++x.returns;
}

void note_orphaned(room_state& room, room_log& log, seq_t owner_left) {
  room.conversation->orphaned = owner_left;
  log.put_conversation();
}

/// Returns as many as fit into an append. A join checks the invitations of the others.
std::vector<user_id> invited_by(const room_state& room, const people& inviters) {
  std::vector<user_id> result;
  for (auto& [user, outsider] : room.members.outsiders())
    if (outsider.invited_by && result.size() < limits::page_rows / 2
        && std::ranges::contains(inviters, outsider.invited_by, &person::first))
      result.push_back(user);
  return result;
}

/// Returns true if members are left, with whom a task goes on.
bool add_lists_behind(room_state& room, room_log& log, user_id after, record::outbox& row) {
  auto& all = room.members.members();
  auto at = all.upper_bound(after);
  for (; at != all.end() && (at->second.left != 0 || row.members.size() < limits::renamed_members);
       ++at)
    if (at->second.left == 0)
      row.members.push_back(listed_as(room, at->first, room.conversation->title));
  if (at == all.end())
    return false;
  if (!std::exchange(room.conversation->listed_upto, row.members.back().user))
    log.put_task({room.now.trusted() + 1, lists_task, {record::task_kind::lists}});
  log.put_conversation();
  return true;
}

} // namespace

seq_t store_member_event(room_state& room, room_log& log, const origin& from, wire::event what,
                         bool hidden) {
  if (!hidden && !room.hides_member_events())
    return log.store(from, 0, std::move(what)).seq;
  auto creates = what.kind == wire::event_kind::created;
  what.kind = creates ? wire::event_kind::added : what.kind;
  what.unlisted = true;
  auto seq =
    creates
      ? log.store(from, 0, wire::event{wire::event_kind::created, {}}).seq
      : log.store(on_behalf_of(service_name), 0, wire::event{wire::event_kind::members_changed, {}})
          .seq;
  what.target = seq;
  put_log_entry(room, log, from, what);
  return seq;
}

void change_members(room_state& room, room_log& log, const waiting_request& x,
                    wire::event_kind kind, const people& who, bool pending) {
  using event = wire::event_kind;
  if (who.empty()) {
    if (kind == event::created) // A managed room may begin without members.
      log.store(*x.from, 0, wire::event{kind, {}});
    return log.answer(x, wire::change{room.id, room.head, pending});
  }
  auto news = move_members(room, log, *x.from, kind, who);
  log.put_outbox({std::move(news), x.from->session, x.what.number, pending});
}

record::outbox move_members(room_state& room, room_log& log, const origin& from,
                            wire::event_kind kind, const people& who, bool hidden) {
  using event = wire::event_kind;
  auto now = room.now.trusted();
  auto enters = kind != event::left && kind != event::removed && kind != event::banned;
  auto vouched = kind == event::created
                 || (kind == event::added && room.has_rank_for(from, permission::approve));
  auto seq = store_member_event(room, log, from, {kind, names_of(who)}, hidden);
  record::outbox news{room.id, seq, room.conversation->kind, {}};
  for (auto& [user, name] : who) {
    auto outside = room.members.list_of(user, now);
    auto found = room.members.find(user);
    auto member = found == nullptr ? record::member{} : *found;
    auto sort_time = sort_time_for(member, *room.conversation, room.ordinal, room.last_time);
    if (enters) {
      if (outside != wire::member_list::invited && kind == event::joined && found != nullptr
          && has_stay(*found))
        count_return(member, now);
      member.name = name;
      member.shown = member.truly = {seq - 1, seq - 1};
      member.vouched = vouched;
      member.before = room.ordinal;
      begin_stay(member, seq);
    } else {
      member.left = seq;
      if (member.owner)
        note_orphaned(room, log, seq);
      log.building().removed.push_back(user);
    }
    member.since = now;
    member.removed = !enters && kind != event::left;
    member.admin = member.senior = false;
    member.data.clear();
    member.thread_mentions.clear();
    if (!is_restricted_role(room, member.app_role))
      member.app_role.clear();
    member.owner = kind == event::created && user == from.user;
    if (enters && user == from.user && from.is_service())
      member.outsider = !from.bound && !room.tenant.empty();
    room.members.put(user, member, log.rows());
    news.members.push_back(listed_as(room, user, room.conversation->title));
    news.members.back().guest =
      user != from.user && !from.is_trusted() && outside != wire::member_list::asking;
    if (!enters && room.rules.format >= record::format_with_channels)
      news.members.back().sort_time = sort_time;
    if (!enters) // The inbox no longer asks what the user has read by writing.
      news.members.back().headstart.read = read_position(member);
  }
  drop_outsiders(room, log, enters ? ids_of(who) : invited_by(room, who));
  if (room.conversation->access == wire::room_access::open) // Directories show the count.
    log.building().changes_conversation = true;
  return news;
}

void let_go(room_state& room, room_log& log, const waiting_request& x) {
  auto& who = *x.from;
  change_members(room, log, x, wire::event_kind::left, {{who.user, who.name}});
}

void make_managed(room_state& room, room_log& log, const waiting_request& x) {
  auto& now = *room.conversation;
  now.managed = true;
  now.offered_to.clear();
  now.offered_until = 0;
  auto& all = room.members.members();
  auto owner = std::ranges::find_if(all, [](const auto& y) { return y.second.owner; });
  if (owner == all.end())
    return change_conversation(room, log, x, {wire::event_kind::managed, {}});
  log.put_conversation();
  log.store(*x.from, 0, wire::event{wire::event_kind::managed, {}});
  if (owner->first == x.from->user)
    return let_go(room, log, x);
  room.members.appoint(owner->first, wire::room_role::admin, log.rows());
  change_conversation(room, log, x,
                      {.kind = wire::event_kind::appointed,
                       .members{owner->second.name},
                       .role = wire::room_role::admin});
}

void invite_people(room_state& room, room_log& log, const origin& from, const people& who) {
  if (who.empty())
    return;
  constexpr std::chrono::microseconds holds = limits::invitation_for;
  auto now = room.now.trusted();
  auto until = now + holds.count();
  record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
  row.invitation = {room.id, room.conversation->title, from.name, until,
                    static_cast<uint32_t>(room.members.size())};
  for (auto& [user, name] : who) {
    room.members.put_outsider(
      user, {name, false, now, until, {}, from.user, {}, from.kind == caller_kind::acting_backend},
      log.rows());
    row.invited.push_back(user);
  }
  log.put_outbox({std::move(row), {}, 0});
  log.expect(until);
}

void end_invitations(room_state& room, room_log& log, std::vector<user_id> users, bool erases) {
  if (users.empty())
    return;
  record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
  row.invitation = {room.id};
  row.invited = std::move(users);
  row.erases = erases;
  log.put_outbox({std::move(row), {}, 0});
}

void drop_outsiders(room_state& room, room_log& log, std::span<const user_id> users, bool erases) {
  auto& outsiders = room.members.outsiders();
  std::vector<user_id> guests;
  for (auto user : users) {
    if (auto at = outsiders.find(user); at != outsiders.end() && at->second.invited_by)
      guests.push_back(user);
    room.members.erase_outsider(user, log.rows());
  }
  end_invitations(room, log, std::move(guests), erases);
}

void note_strangers(room_state& room, room_log& log, const people& who) {
  if (who.empty() || room.rules.upgrading)
    return;
  record::outbox row{room.id, log.next_version(), {}, {}};
  row.invitation = {.room = room.id, .is_note = true};
  row.invited = ids_of(who);
  log.put_outbox({std::move(row), {}, 0});
}

void remember_watcher(room_state& room, room_log& log, const origin& who) {
  room.members.put(
    who.user,
    {.name = who.name, .joined = no_stay.first, .left = no_stay.last, .since = room.now.trusted()},
    log.rows());
  note_strangers(room, log, {{who.user, who.name}});
}

void give_title(record::conversation& x, user_id by, time_us at) {
  note_earlier_title(x, std::exchange(x.titled_by, by));
  x.titled_at = at;
}

void note_earlier_title(record::conversation& x, user_id by) {
  if (by && !may_have_titled(x, by))
    x.titled_before.push_back(by);
}

bool may_have_titled(const record::conversation& x, user_id user) {
  return x.titled_before.size() >= limits::earlier_titles
         || std::ranges::count(x.titled_before, user) != 0;
}

void change_conversation(room_state& room, room_log& log, const waiting_request& x,
                         wire::event what) {
  log.put_conversation();
  auto seq = what.kind == wire::event_kind::appointed
               ? store_member_event(room, log, *x.from, std::move(what))
               : log.store(*x.from, 0, std::move(what)).seq;
  log.answer(x, wire::change{room.id, seq, false});
}

bool can_tell_all_lists(const room_state& room, room_log& log, const waiting_request& x,
                        std::string_view change) {
  if (room.members.size() <= limits::renamed_members
      || room.rules.format >= record::format_with_additions)
    return true;
  log.refuse(x, ec::too_many_members,
             std::string{change} + " while it has at most "
               + std::to_string(limits::renamed_members) + " members");
  return false;
}

void refuse_more_members(const room_state& room, room_log& log, const waiting_request& x) {
  if (room.is_sealed())
    return refuse_too_many_to_seal(room, log, x);
  log.refuse(x, ec::too_many_members);
}

void refuse_too_many_to_seal(const room_state& room, room_log& log, const waiting_request& x) {
  log.refuse(x, ec::too_many_members,
             "a sealed room has at most " + std::to_string(room.most_sealed_members())
               + " members");
}

void forget_commits(room_state& room, room_log& log, user_id writer) {
  if (auto found = room.members.find(writer); found != nullptr && found->commits != 0) {
    auto member = *found;
    member.commits = 0;
    room.members.put(writer, member, log.rows());
  }
}

outbox_added news_for_all_lists(room_state& room, room_log& log, const origin& from,
                                wire::event what) {
  log.put_conversation();
  auto seq = log.store(from, 0, std::move(what)).seq;
  outbox_added news{{room.id, seq, room.conversation->kind, {}}, {}, 0};
  news.pending = add_lists_behind(room, log, {}, news.row);
  return news;
}

void tell_further_lists(room_state& room, room_log& log) {
  auto after = std::exchange(room.conversation->listed_upto, {});
  if (!after)
    return;
  record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
  row.as_of = room.head;
  if (!add_lists_behind(room, log, after, row))
    log.put_conversation();
  if (!row.members.empty())
    log.put_outbox({std::move(row), {}, 0});
}

void set_picture(room_state& room, room_log& log, user_id by, std::string_view bytes) {
  room.conversation->picture = bytes.empty() ? 0 : room.head + 1;
  room.conversation->pictured_by = bytes.empty() ? user_id{} : by;
  room.conversation->picture_bytes =
    log.meter_beside(room.conversation->picture_bytes, bytes.size());
  log.rows().put(keys::room_picture(room.id),
                 bytes.empty() ? frame{} : record::encode(record::picture{std::string{bytes}}));
}

void change_in_all_lists(room_state& room, room_log& log, const waiting_request& x,
                         wire::event what) {
  auto news = news_for_all_lists(room, log, *x.from, std::move(what));
  if (news.row.members.empty()) // A backend asks, and no list would confirm the row.
    return log.answer(x, wire::change{room.id, news.row.version, false});
  news.to = x.from->session;
  news.request = x.what.number;
  log.put_outbox(std::move(news));
}

void mark_dissolved(room_state& room, room_log& log) {
  log.flush();
  room.conversation->dissolved = true;
  room.conversation->dissolved_at = room.now.trusted();
}

record::membership listed_as(const room_state& room, user_id user, const std::string& title) {
  auto& member = *room.members.find(user);
  auto is_counted = room.is_direct() || member.since != 0; // Rooms of format 9 have neither.
  auto before = is_counted ? member.before : room.ordinal;
  return {user, title, member.joined, member.left, before, member.earlier, false, member.headstart};
}

} // namespace parley::core
