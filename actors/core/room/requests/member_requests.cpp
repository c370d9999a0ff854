#include "actors/core/room/requests/member_requests.hpp"

#include "actors/core/access/caller.hpp"
#include "actors/core/access/field_rules.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/room/requests/app_settings.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/client/body_digest.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

/// Takes the non-members out of `who`. They can neither watch nor join until they are invited.
void remove_watchers(room_state& room, room_log& log, const origin& by, people& who) {
  people watchers;
  std::erase_if(who, [&](const person& x) {
    auto row = *room.members.find(x.first);
    if (row.left == 0)
      return false;
    row.removed = true;
    room.members.put(x.first, row, log.rows());
    watchers.push_back(x);
    return true;
  });
  if (!watchers.empty())
    put_log_entry(room, log, by, {wire::event_kind::removed, names_of(watchers)});
}

} // namespace

member_requests::member_requests(room_state& room, room_log& log, inbox_checks& checks,
                                 moderation_log& trail)
    : room_(room), log_(log), checks_(checks), trail_(trail) {
  // nop
}

// -- who is brought in ----------------------------------------------------------------------

bool member_requests::ready(const waiting_request& x, const wire::create_room& body) {
  if (room_.conversation)
    return true;
  auto known = checks_.know_host(x.from->user, body.members);
  if (body.unless_blocked)
    return checks_.know_blocks_among(body.members, x.from->user) && known;
  return checks_.know_users(body.members, x.from->user) && known;
}

void member_requests::decide(const waiting_request& x, const wire::create_room& body) {
  auto digest = digest_of(body);
  if (room_.conversation) { // The nonce or the key names the room: this is a repeat.
    if (!body.key.empty() && room_.is_vacant())
      return log_.refuse(x, ec::dissolved);
    if (body.key.empty() && x.from->quiet && room_.conversation->request != digest)
      return log_.refuse(x, ec::conflict);
    return log_.answer(x, wire::change{room_.id, 1, false, false, true});
  }
  auto is_backend = room_.rules.backends && x.from->is_backend_with(scope::rooms);
  auto is_asked_for = body.managed || !body.key.empty();
  auto managed = is_asked_for || checks_.of(x.from->user).full;
  if (is_asked_for && !is_backend)
    return log_.refuse(x, refusals::only_backends_manage());
  if (body.has_app_fields() && !is_backend)
    return log_.refuse(x, refusals::only_backends_describe());
  if (managed && !is_backend)
    return log_.refuse(x, ec::too_many_conversations);
  if (body.sealable && !managed)
    return log_.refuse(x, refusals::only_managed_are_sealable());
  if (body.sealed && !room_.rules.sealing)
    return log_.answer(x, wire::make_error(ec::unsupported, "sealing needs a node with --sealed"));
  if (!body.type.empty() && room_.type_named(body.type) == nullptr)
    return log_.refuse(x, no_such_type(body.type));
  auto title = room_.judge(*x.from, body.title, limits::title_bytes);
  if (title.refused)
    return log_.refuse(x, title.refusal());
  auto data = wire::patch_data({}, body.data, limits::data_bytes);
  if (!data)
    return refuse_data(x, log_, limits::data_bytes);
  auto blocks_one = [this](auto name) {
    return checks_.of(user_of(*normalize_name(name))).blocks_one;
  };
  if (body.unless_blocked && std::ranges::any_of(body.members, blocks_one))
    return log_.answer(x, wire::make_error(ec::blocked, "one of the members has blocked another"));
  guests who;
  if (!managed)
    who.added.emplace_back(x.from->user, x.from->name);
  if (!sort_guests(x, body.members, who))
    return;
  if (body.sealed && who.added.size() > room_.most_sealed_members())
    return refuse_too_many_to_seal(room_, log_, x);
  auto kind = body.live ? wire::conversation_kind::live : wire::conversation_kind::room;
  room_.conversation =
    record::conversation{kind, std::string{title.text}, body.entrance() == wire::room_access::open,
                         room_.now.wall, body.entrance()};
  room_.conversation->creator = x.from->name;
  room_.conversation->noted = !room_.rules.upgrading;
  room_.conversation->managed = managed;
  room_.conversation->key = body.key;
  room_.conversation->data = *std::move(data);
  room_.conversation->tags.assign(body.tags.begin(), body.tags.end());
  room_.conversation->directory = body.directory;
  room_.conversation->sealable = body.sealable;
  room_.conversation->type = body.type;
  room_.apply_defaults(x.from->is_trusted(),
                       x.from->is_service() || checks_.of(x.from->user).in_default_directory);
  if (body.sealed) // This epoch has no commit and is stale, so the first writer begins a group.
    room_.conversation->sealing = {.epoch = static_cast<uint64_t>(room_.now.wall),
                                   .switched = true};
  if (is_asked_for)
    room_.conversation->inviters = wire::room_role::owner;
  if (body.history != wire::history_access::joined)
    room_.conversation->shared_from = 1;
  give_title(*room_.conversation, x.from->user, room_.now.wall);
  if (x.from->quiet)
    room_.conversation->request = digest;
  log_.put_conversation();
  change_members(room_, log_, x, wire::event_kind::created, who.added, who.pending);
  invite(*x.from, who.invited);
}

bool member_requests::ready(const waiting_request& x, const wire::invite& body) {
  if (room_.allows(*x.from, permission::invite) != ec::none)
    return true;
  auto known = checks_.know_host(x.from->user, body.members);
  return checks_.know_users(body.members, x.from->user) && known;
}

void member_requests::decide(const waiting_request& x, const wire::invite& body) {
  if (auto code = room_.allows(*x.from, permission::invite); code != ec::none) {
    if (code == ec::forbidden && room_.conversation->managed)
      code.text.insert(0, "the app decides who is in this room: ");
    return log_.refuse(x, code);
  }
  guests who;
  if (!sort_guests(x, body.members, who))
    return;
  if (room_.members.size() + who.added.size() > room_.most_members()
      || room_.members.outsiders().size() + who.invited.size() > limits::outsiders_per_room)
    return refuse_more_members(room_, log_, x);
  change_members(room_, log_, x, wire::event_kind::added, who.added, who.pending);
  invite(*x.from, who.invited);
}

bool member_requests::ready(const waiting_request& x, const wire::add_outsiders& body) {
  return room_.allows(*x.from, permission::invite) != ec::none || room_.tenant.empty()
         || checks_.know_outsiders(body.outsiders, x.from->user);
}

void member_requests::decide(const waiting_request& x, const wire::add_outsiders& body) {
  if (auto wrong = room_.allows(*x.from, permission::invite); wrong != ec::none)
    return log_.refuse(x, wrong);
  if (room_.tenant.empty())
    return log_.refuse(
      x, forbidden("only a room of a tenant has outsiders", "add the user as an ordinary member"));
  people who;
  if (!admit_all(x, body.outsiders, who))
    return;
  if (room_.members.size() + who.size() > room_.most_members())
    return refuse_more_members(room_, log_, x);
  change_members(room_, log_, x, wire::event_kind::added, who);
  for (auto& [user, name] : who) {
    auto member = *room_.members.find(user);
    member.outsider = true;
    room_.members.put(user, member, log_.rows());
  }
}

bool member_requests::admit_all(const waiting_request& x,
                                const std::vector<std::string_view>& names, people& out) {
  std::set<user_id> seen;
  for (auto given : names) {
    auto name = *normalize_name(given);
    auto user = user_of(name);
    if (room_.members.current(user) != nullptr || !seen.insert(user).second)
      continue;
    auto is_banned = room_.members.list_of(user, room_.now.trusted()) == wire::member_list::banned;
    auto& checked = checks_.of(user);
    if (!checked.exists || is_banned || checked.full) {
      auto code = is_banned ? ec::banned : ec::too_many_conversations;
      log_.refuse(x, checked.exists ? code : ec::unknown_user, name);
      return false;
    }
    out.emplace_back(user, std::move(name));
  }
  return true;
}

/// A block and a setting look alike: the user is invited, and nobody is told why.
bool member_requests::sort_guests(const waiting_request& x,
                                  const std::vector<std::string_view>& names, guests& out) {
  auto refuse = [&](ec code, std::string_view culprit) {
    log_.refuse(x, code, culprit);
    return false;
  };
  people named;
  std::string_view culprit;
  if (auto code = read_names(names, named, culprit); code != ec::none)
    return refuse(code, culprit);
  std::erase_if(named, [&](const person& y) {
    return y.first == x.from->user || room_.members.current(y.first);
  });
  if (!named.empty() && (!checks_.admits(x, log_) || !checks_.may_name_users(x, log_)))
    return false;
  for (auto& one : named) {
    auto& checked = checks_.of(one.first);
    auto outside = room_.members.list_of(one.first, room_.now.trusted());
    if (!checked.exists)
      return refuse(ec::unknown_user, one.second);
    if (!checks_.may_reach(x, one, log_))
      return false;
    if (outside == wire::member_list::banned)
      return refuse(ec::banned, one.second);
    auto objects = checked.refuses || (checked.invited_only && !x.from->is_service());
    if (objects && outside != wire::member_list::asking) {
      out.pending = true;
      auto earlier = invitation_of(one.first);
      if ((earlier == nullptr || !has_inviter(*earlier)) && !room_.rules.upgrading)
        out.invited.push_back(one);
    } else if (checked.full) {
      return refuse(ec::too_many_conversations, one.second);
    } else {
      out.added.push_back(one);
    }
  }
  return true;
}

void member_requests::invite(const origin& from, const people& who) {
  invite_people(room_, log_, from, who);
  if (!who.empty())
    trail_.add(from, {wire::event_kind::invited, names_of(who)});
}

// -- who comes by themselves ----------------------------------------------------------------

const record::outsider* member_requests::invitation_of(user_id user) const {
  auto is_invited = room_.members.list_of(user, room_.now.trusted()) == wire::member_list::invited;
  return is_invited ? &room_.members.outsiders().at(user) : nullptr;
}

/// An inviter who never was a member is a backend.
bool member_requests::has_inviter(const record::outsider& x) const {
  auto inviter = room_.members.find(x.invited_by);
  return inviter == nullptr
         || (inviter->left == 0 && (room_.can(*inviter) & set_of(permission::invite)) != 0);
}

bool member_requests::may_admit(user_id inviter, bool delegated, const origin& guest) const {
  auto host = make_caller({delegated ? credential::type::delegation : credential::type::stored},
                          checks_.status_of(inviter), room_.tenant);
  return host.refusal == ec::none && !host.caller.lacks(user_right::invite)
         && (host.caller.is_trusted() || !guest.confined || !guest.lacks(user_right::join_rooms));
}

bool member_requests::ready(const waiting_request& x, const wire::join&) {
  auto user = x.from->user;
  if (room_.members.current(user))
    return true;
  auto invitation = invitation_of(user);
  auto known = checks_.know_user(user, user);
  return (invitation == nullptr
          || checks_.know_user(invitation->invited_by, invitation->invited_by))
         && known;
}

void member_requests::decide(const waiting_request& x, const wire::join&) {
  auto user = x.from->user;
  if (room_.participant(user))
    return log_.answer(x,
                       wire::change{room_.id, visible_end(*room_.members.find(user), room_.head)});
  if (keeps_out(x))
    return;
  auto access = room_.conversation->access;
  auto before = room_.members.find(user);
  auto invitation = invitation_of(user);
  auto invited = invitation != nullptr
                 && (checks_.of(invitation->invited_by).service || has_inviter(*invitation))
                 && may_admit(invitation->invited_by, invitation->delegated, *x.from);
  if (invitation != nullptr && !invited) {
    drop_outsiders(room_, log_, {&user, 1});
    if (access == wire::room_access::closed)
      return log_.refuse(x, forbidden("the invitation has ended", "ask a member for a new one"));
  }
  if (!invited && x.from->lacks(user_right::join_rooms))
    log_.refuse(x, access::check_right(*x.from, user_right::join_rooms));
  else if (!invited && access == wire::room_access::by_request)
    ask_to_join(x);
  else if (!invited && access != wire::room_access::open)
    log_.refuse(x, forbidden("this room is closed", "ask a member for an invitation"));
  else if (!invited && before != nullptr && before->removed)
    log_.refuse(x, forbidden("you were removed from this room", "ask a member for an invitation"));
  else
    let_in(x);
}

bool member_requests::keeps_out(const waiting_request& x) {
  auto user = x.from->user;
  auto banned = room_.members.list_of(user, room_.now.trusted()) == wire::member_list::banned;
  if (room_.conversation->dissolved)
    log_.refuse(x, ec::dissolved);
  else if (banned)
    log_.refuse(x, ec::banned, room_.members.outsiders().at(user).reason);
  else if (x.from->tenant != room_.tenant)
    log_.refuse(x, forbidden("only the app's backend adds an outsider", "ask it to add you again"));
  return room_.conversation->dissolved || banned || x.from->tenant != room_.tenant;
}

bool member_requests::let_in(const waiting_request& x) {
  auto user = x.from->user;
  auto now = room_.now.trusted();
  auto invited = room_.members.list_of(user, now) == wire::member_list::invited;
  auto before = invited ? nullptr : room_.members.find(user);
  if (before != nullptr && before->muted_until > now)
    log_.refuse(x, ec::muted);
  else if (before != nullptr && before->returned_on == day_of(now)
           && before->returns >= limits::returns_per_day)
    log_.postpone(x, until_next_day(now), "you have come back to this room too often today");
  else if (checks_.of(user).full)
    log_.refuse(x, ec::too_many_conversations);
  else if (room_.members.size() >= room_.most_members())
    refuse_more_members(room_, log_, x);
  else
    change_members(room_, log_, x, wire::event_kind::joined, {{user, x.from->name}});
  return room_.members.current(user) != nullptr;
}

void member_requests::ask_to_join(const waiting_request& x) {
  auto user = x.from->user;
  if (room_.members.list_of(user, room_.now.trusted()) != wire::member_list::asking) {
    if (room_.members.outsiders().size() >= limits::outsiders_per_room)
      return log_.refuse(x, ec::too_many_members);
    auto until = room_.now.trusted() + std::chrono::microseconds{limits::room_log_for}.count();
    drop_outsiders(room_, log_, {&user, 1});
    room_.members.put_outsider(user, {x.from->name, false, room_.now.wall, until}, log_.rows());
    log_.expect(until);
    trail_.add_in_private(*x.from, {wire::event_kind::asked, {x.from->name}});
    note_strangers(room_, log_, {{user, x.from->name}});
  }
  log_.answer(x, wire::change{room_.id, 0, false, true});
}

// -- who goes -------------------------------------------------------------------------------

void member_requests::decide(const waiting_request& x, const wire::kick& body) {
  if (auto code = room_.allows(*x.from, permission::remove); code != ec::none)
    return log_.refuse(x, code);
  people who;
  std::string_view culprit;
  if (auto code = read_names(body.members, who, culprit); code != ec::none)
    return log_.refuse(x, code, culprit);
  std::vector<user_id> invited;
  for (auto& [user, name] : who)
    if (room_.members.list_of(user, room_.now.trusted()) == wire::member_list::invited)
      invited.push_back(user);
  std::erase_if(who, [this](const person& y) {
    auto known = room_.members.find(y.first);
    return known == nullptr || (known->left != 0 && (known->removed || !room_.is_watchable()));
  });
  for (auto& [user, name] : who)
    if (user == x.from->user)
      return log_.refuse(x, forbidden("you cannot remove yourself", "leave the room instead"));
    else if (!room_.outranks(*x.from, user))
      return log_.refuse(x, refusals::not_outranked(name));
  drop_outsiders(room_, log_, invited);
  remove_watchers(room_, log_, *x.from, who);
  if (!who.empty())
    trail_.add(*x.from, {wire::event_kind::removed, names_of(who)});
  change_members(room_, log_, x, wire::event_kind::removed, who);
}

/// Who is invited declines, and the room goes on to list them: nobody learns of it.
void member_requests::decide(const waiting_request& x, const wire::leave&) {
  auto user = x.from->user;
  if (room_.is_direct())
    return log_.refuse(
      x, forbidden("nobody can leave a direct chat", "hide it, or block the other user"));
  if (auto member = room_.members.current(user)) {
    // Without a session it is the node that asks, as for a user who has closed the account.
    if (auto wrong = room_.allows(*x.from, permission::leave); wrong != ec::none && x.from->session)
      return log_.refuse(x, wrong);
    auto hands_over =
      member->owner && room_.is_managed_by(*x.from) && !room_.conversation->dissolved;
    return hands_over ? make_managed(room_, log_, x) : let_go(room_, log_, x);
  }
  if (room_.members.list_of(user, room_.now.trusted()) == wire::member_list::invited)
    end_invitations(room_, log_, {user});
  auto before = room_.members.find(user);
  log_.answer(x, wire::change{room_.id, before == nullptr ? 0 : before->left, false});
}

} // namespace parley::core
