#include "actors/core/room/requests/roster_requests.hpp"

#include "actors/core/access/app_role.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/requests/app_settings.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"

#include <map>
#include <set>

namespace parley::core {

namespace {

/// So many members, with the room's title for each one's list, fit into one append.
constexpr size_t members_per_event = limits::page_rows / 2;

} // namespace

bool roster_requests::ready(const waiting_request& x, const wire::set_roster& body) {
  return check(*x.from, body) != ec::none || checks_.know_users(newcomers_in(body), x.from->user);
}

void roster_requests::decide(const waiting_request& x, const wire::set_roster& body) {
  auto& from = *x.from;
  if (auto wrong = check(from, body); wrong == ec::dissolved && has_nothing_to_add(body))
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  else if (wrong != ec::none)
    return log_.refuse(x, wrong);
  auto& now = *room_.conversation;
  auto changes_lists = (body.title && now.title != *body.title)
                       || (body.tags && !std::ranges::equal(now.tags, *body.tags));
  people added;
  if ((changes_lists
       && !can_tell_all_lists(room_, log_, x, "the title or the tags of a room change"))
      || !members_.admit_all(x, newcomers_in(body), added))
    return;
  auto removed = body.add_only ? people{} : members_missing_in(body);
  if (room_.members.size() + added.size() - removed.size() > room_.most_members())
    return refuse_more_members(room_, log_, x);
  change_settings(from, body);
  move(from, wire::event_kind::removed, removed, true);
  move(from, wire::event_kind::added, added, !body.add_only);
  give_roles(from, body);
  if (!body.add_only)
    withdraw_invitations();
  if (!last_news_)
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  // The relay knows this row, and answers once the lists have it. If they have it already, it
  // delivers it once more.
  log_.building().outbox.push_back({*std::exchange(last_news_, {}), from.session, x.what.number});
}

complaint roster_requests::check(const origin& from, const wire::set_roster& body) const {
  if (!room_.is_managed_by(from) || !room_.conversation->managed)
    return forbidden(
      "a list of members needs a managed room, and an API key with the scope 'rooms'",
      "make the room managed with such a key");
  if (room_.conversation->dissolved)
    return ec::dissolved;
  auto type = room_.type_named(body.type.value_or(room_.conversation->type));
  if (body.type && !body.type->empty() && type == nullptr)
    return no_such_type(*body.type);
  for (auto& member : body.members)
    if (auto wrong = check_app_role(type, member.app_role.value_or("")); wrong != ec::none)
      return wrong;
  return ec::none;
}

/// Backends repeat the request that created a room, also after it was dissolved.
bool roster_requests::has_nothing_to_add(const wire::set_roster& body) const {
  auto has_role = [](const wire::roster_entry& x) { return x.role || x.app_role; };
  return body.add_only && newcomers_in(body).empty()
         && std::ranges::none_of(body.members, has_role);
}

/// A ban outlasts rosters: the app's list may not know of it, and must still hold for all others.
std::vector<std::string_view> roster_requests::newcomers_in(const wire::set_roster& body) const {
  std::vector<std::string_view> result;
  for (auto& member : body.members) {
    auto user = user_of(*normalize_name(member.user));
    auto before = room_.members.find(user);
    auto stays_out = body.add_only && before != nullptr && (has_stay(*before) || before->removed);
    if (room_.members.current(user) == nullptr && !stays_out
        && room_.members.list_of(user, room_.now.trusted()) != wire::member_list::banned)
      result.push_back(member.user);
  }
  return result;
}

/// Outsiders stay: a school's list does not know of the vendor's support.
people roster_requests::members_missing_in(const wire::set_roster& body) const {
  std::set<user_id> listed;
  for (auto& member : body.members)
    listed.insert(user_of(*normalize_name(member.user)));
  people result;
  for (auto& [user, member] : room_.members.members())
    if (member.left == 0 && !member.outsider && !listed.contains(user))
      result.emplace_back(user, member.name);
  return result;
}

/// The listed users are members by now, so each invitation would let in an unlisted one.
void roster_requests::withdraw_invitations() {
  std::vector<user_id> invited;
  for (auto& [user, outsider] : room_.members.outsiders())
    if (outsider.list(room_.now.trusted()) == wire::member_list::invited)
      invited.push_back(user);
  for (auto some : parts_of(invited, limits::page_rows)) {
    drop_outsiders(room_, log_, some);
    log_.flush_if_complete();
  }
}

void roster_requests::change_settings(const origin& from, const wire::set_roster& body) {
  using enum wire::event_kind;
  auto& now = *room_.conversation;
  auto tell = [&](wire::event what) {
    log_.put_conversation();
    log_.store(from, 0, std::move(what));
  };
  auto tell_all_lists = [&](wire::event what) {
    if (auto news = news_for_all_lists(room_, log_, from, std::move(what));
        !news.row.members.empty())
      log_.put_outbox(std::move(news));
    log_.flush();
  };
  log_.flush(); // Webhooks filter each append by the tags that the room has at its end.
  if (body.tags && !std::ranges::equal(now.tags, *body.tags)) {
    now.tags.assign(body.tags->begin(), body.tags->end());
    tell_all_lists({tags_changed, {}});
  }
  auto changes = [](auto& setting, const auto& given) {
    return given && std::exchange(setting, *given) != *given;
  };
  if (changes(now.title, body.title)) {
    give_title(now, from.user, room_.now.wall);
    tell_all_lists({renamed, {}, *body.title});
  }
  if (changes(now.type, body.type))
    tell({type_changed, {}, *body.type});
  if (changes(now.access, body.access)) {
    now.open = now.access == wire::room_access::open;
    tell({.kind = access_changed, .members{}, .access = now.access});
  }
  if (changes(now.directory, body.directory))
    tell({directory_changed, {}});
  if (changes(now.data, body.data ? wire::patch_data({}, *body.data, SIZE_MAX) : std::nullopt))
    tell({data_changed, {}});
}

void roster_requests::move(const origin& from, wire::event_kind kind, const people& who,
                           bool hidden) {
  for (auto some : parts_of(who, members_per_event)) {
    log_.flush();
    log_.put_outbox(
      {move_members(room_, log_, from, kind, {some.begin(), some.end()}, hidden), {}, 0});
    last_news_ = std::make_unique<record::outbox>(log_.building().outbox.back().row);
    log_.flush_if_complete();
  }
}

/// Those who were just added get their roles in the same append, if it has space.
void roster_requests::give_roles(const origin& from, const wire::set_roster& body) {
  std::map<std::pair<wire::room_role, std::string_view>, people> by_role;
  for (auto& entry : body.members) {
    auto user = user_of(*normalize_name(entry.user));
    auto member = room_.members.current(user);
    if (member == nullptr || (!entry.role && !entry.app_role))
      continue;
    auto app_role = entry.app_role.value_or("");
    auto role = app_role.empty() ? entry.role.value_or(member->role()) : wire::room_role::member;
    if (member->role() != role || member->app_role != app_role)
      by_role[{role, app_role}].emplace_back(user, member->name);
  }
  for (auto& [role, all] : by_role)
    for (auto some : parts_of(all, members_per_event)) {
      wire::event what{
        .kind = wire::event_kind::appointed, .members{}, .text = role.second, .role = role.first};
      for (auto& [user, name] : some) {
        room_.members.appoint(user, role.first, log_.rows(), role.second);
        what.members.push_back(name);
      }
      store_member_event(room_, log_, from, std::move(what), !body.add_only);
      log_.flush_if_complete();
    }
}

} // namespace parley::core
