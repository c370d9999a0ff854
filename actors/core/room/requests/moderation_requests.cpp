#include "actors/core/room/requests/moderation_requests.hpp"

#include "actors/core/access/app_role.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/jobs/wipes.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/room/requests/app_settings.hpp"
#include "schema/identity.hpp"
#include "schema/limits/rooms.hpp"

namespace parley::core {

namespace {

permission permission_for(wire::member_change x) {
  switch (x) {
    case wire::member_change::ban:
    case wire::member_change::unban:
      return permission::ban;
    case wire::member_change::role:
    case wire::member_change::app_role:
    case wire::member_change::data:
      return permission::appoint;
    case wire::member_change::mute:
      return permission::mute;
    case wire::member_change::approve:
    case wire::member_change::refuse:
      return permission::approve;
  }
  return permission::appoint;
}

} // namespace

moderation_requests::moderation_requests(room_state& room, room_log& log, inbox_checks& checks,
                                         moderation_log& trail)
    : room_(room), log_(log), checks_(checks), trail_(trail) {
  // nop
}

bool moderation_requests::ready(const waiting_request& x, const wire::change_members& body) {
  if (body.what == wire::member_change::ban)
    return know_strangers(x, body.members);
  return body.what != wire::member_change::approve
         || checks_.know_users(body.members, x.from->user);
}

bool moderation_requests::ready(const waiting_request& x, const wire::expel& body) {
  return know_strangers(x, body.members);
}

/// Asks the inboxes of those whom the room does not know: a ban would add a note to each.
bool moderation_requests::know_strangers(const waiting_request& x,
                                         std::vector<std::string_view> names) {
  std::erase_if(names, [this](std::string_view given) {
    auto user = user_of(normalize_name(given).value_or(""));
    return room_.members.find(user) != nullptr || room_.members.outsiders().contains(user);
  });
  return room_.allows(*x.from, permission::ban) != ec::none
         || checks_.know_users(names, x.from->user);
}

void moderation_requests::decide(const waiting_request& x, const wire::change_members& body) {
  auto is_cleanup = body.what == wire::member_change::data && room_.is_managed_by(*x.from);
  if (auto code = is_cleanup ? ec::none : room_.allows(*x.from, permission_for(body.what));
      code != ec::none)
    return log_.refuse(x, code);
  people who;
  std::string_view culprit;
  if (auto code = read_names(body.members, who, culprit); code != ec::none)
    return log_.refuse(x, code, culprit);
  switch (body.what) {
    case wire::member_change::ban:
      return ban(x, who, {});
    case wire::member_change::data:
      return change_member_data(room_, log_, x, body);
    case wire::member_change::approve:
      return approve(x, who);
    case wire::member_change::refuse:
      return turn_down(x, who);
    case wire::member_change::unban:
      std::erase_if(who, [this](const person& y) {
        return room_.members.list_of(y.first, room_.now.trusted()) != wire::member_list::banned;
      });
      return change_each(x, body, who);
    case wire::member_change::role:
    case wire::member_change::app_role:
      if (auto wrong = may_give_role(*x.from, body); wrong != ec::none)
        return log_.refuse(x, wrong);
      [[fallthrough]];
    case wire::member_change::mute:
      for (auto& [user, name] : who)
        if (!room_.members.current(user)
            && !(body.what == wire::member_change::mute && room_.is_watchable()
                 && room_.members.find(user)))
          return log_.refuse(x, ec::not_member, name);
        else if (!room_.outranks(*x.from, user))
          return log_.refuse(x, refusals::not_outranked(name));
      return change_each(x, body, who);
  }
}

/// Nobody gives a role that ranks as high as their own.
complaint moderation_requests::may_give_role(const origin& from,
                                             const wire::change_members& body) const {
  if (auto wrong = check_app_role(room_.type(), body.app_role); wrong != ec::none)
    return wrong;
  auto given = standing_of(body.role, body.app_role, *room_.conversation, room_.type());
  if (room_.is_managed_by(from)
      || given.rank < room_.standing_of(*room_.members.current(from.user)).rank)
    return ec::none;
  return forbidden("you can assign only roles of a lower rank than yours",
                   "ask a member of a higher rank");
}

void moderation_requests::change_each(const waiting_request& x, const wire::change_members& body,
                                      const people& who) {
  if (who.empty())
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  wire::event what{wire::event_kind::unbanned, names_of(who)};
  for (auto& [user, name] : who) {
    if (body.what == wire::member_change::unban) {
      room_.members.erase_outsider(user, log_.rows());
    } else if (body.what != wire::member_change::mute) {
      what.kind = wire::event_kind::appointed;
      what.role = body.role;
      what.text = body.app_role;
      room_.members.appoint(user, body.role, log_.rows(), body.app_role);
    } else {
      what.kind = wire::event_kind::muted;
      what.until = body.until;
      auto member = *room_.members.find(user);
      member.muted_until = body.until;
      room_.members.put(user, member, log_.rows());
    }
  }
  if (what.kind == wire::event_kind::appointed) {
    trail_.add(*x.from, what);
    return change_conversation(room_, log_, x, std::move(what));
  }
  trail_.add_in_private(*x.from, what);
  log_.answer(x, wire::change{room_.id, room_.head, false});
}

/// A ban says itself how long somebody stays out.
void moderation_requests::forgive(user_id user) {
  if (auto found = room_.members.find(user); found != nullptr && found->removed) {
    auto member = *found;
    member.removed = false;
    room_.members.put(user, member, log_.rows());
  }
}

void moderation_requests::decide(const waiting_request& x, const wire::expel& body) {
  auto needed = set_of(permission::ban) | (body.wipe != 0 ? set_of(permission::recall_others) : 0);
  if (auto code = room_.allows(*x.from, needed); code != ec::none)
    return log_.refuse(x, code);
  people who;
  std::string_view culprit;
  if (auto code = read_names(body.members, who, culprit); code != ec::none)
    return log_.refuse(x, code, culprit);
  ban(x, who, body);
}

/// Members go, and none of them comes in again. To other members that is a removal.
void moderation_requests::ban(const waiting_request& x, const people& who, const wire::expel& how) {
  auto& outsiders = room_.members.outsiders();
  people fresh;
  for (auto& [user, name] : who) {
    auto may = (!room_.members.current(user) && how.wipe == 0) || room_.outranks(*x.from, user);
    if (user == x.from->user || !may)
      return log_.refuse(x, refusals::not_outranked(name));
    auto at = outsiders.find(user);
    if (at == outsiders.end() || !at->second.banned || at->second.until != how.until
        || at->second.reason != how.reason)
      fresh.emplace_back(user, name);
  }
  if (outsiders.size() + fresh.size() > limits::outsiders_per_room)
    return log_.refuse(x, ec::too_many_members);
  if (!checks_.may_name_users(x, log_))
    return;
  people inside;
  people outside;
  drop_outsiders(room_, log_, ids_of(fresh));
  for (auto& [user, name] : fresh) {
    room_.members.put_outsider(user,
                               {name,
                                true,
                                room_.now.wall,
                                how.until,
                                std::string{how.reason},
                                {},
                                how.reason.empty() ? user_id{} : x.from->user},
                               log_.rows());
    (room_.members.current(user) ? inside : outside).emplace_back(user, name);
  }
  log_.expect(how.until);
  auto known = outside;
  std::erase_if(known, [this](const person& y) { return checks_.is_nobody(y.first); });
  note_strangers(room_, log_, known);
  if (auto& told = room_.rules.upgrading ? outside : fresh; !told.empty())
    trail_.add_in_private(*x.from, {.kind = wire::event_kind::banned,
                                    .members = names_of(told),
                                    .text = how.reason,
                                    .until = how.until,
                                    .seconds = how.wipe});
  if (how.wipe != 0)
    order_wipe(*x.from, who, std::chrono::seconds{how.wipe});
  change_members(room_, log_, x, wire::event_kind::removed, inside);
  for (auto& [user, name] : fresh)
    forgive(user);
}

void moderation_requests::order_wipe(const origin& by, const people& of,
                                     std::chrono::microseconds back) {
  auto now = std::max(room_.last_time, room_.now.wall);
  record::wipe what{.by = by.name, .since = now - back.count(), .until = now};
  for (auto& [user, name] : of)
    if (room_.members.find(user) != nullptr)
      what.users.push_back(user);
  if (!what.users.empty())
    core::order_wipe(room_, log_, std::move(what));
}

/// Users who withdrew or came in meanwhile are passed over.
people moderation_requests::those_who_ask(const people& who) const {
  people result;
  for (auto& one : who)
    if (room_.members.list_of(one.first, room_.now.trusted()) == wire::member_list::asking)
      result.push_back(one);
  return result;
}

void moderation_requests::approve(const waiting_request& x, const people& who) {
  auto asking = those_who_ask(who);
  for (auto& [user, name] : asking)
    if (checks_.of(user).full)
      return log_.refuse(x, ec::too_many_conversations, name);
  if (room_.members.size() + asking.size() > room_.most_members())
    return refuse_more_members(room_, log_, x);
  if (!asking.empty())
    trail_.add(*x.from, {wire::event_kind::added, names_of(asking)});
  change_members(room_, log_, x, wire::event_kind::added, asking);
}

void moderation_requests::turn_down(const waiting_request& x, const people& who) {
  auto asking = those_who_ask(who);
  for (auto& [user, name] : asking)
    room_.members.erase_outsider(user, log_.rows());
  if (!asking.empty())
    trail_.add_in_private(*x.from, {wire::event_kind::refused, names_of(asking)});
  log_.answer(x, wire::change{room_.id, room_.head, false});
}

} // namespace parley::core
