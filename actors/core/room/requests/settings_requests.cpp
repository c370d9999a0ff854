#include "actors/core/room/requests/settings_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/room/requests/app_settings.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <tuple>

namespace parley::core {

namespace {

permission permission_for(const wire::change_room& x) {
  switch (x.what) {
    case wire::room_change::title:
    case wire::room_change::picture:
      return permission::rename;
    case wire::room_change::announcement:
      return permission::announce;
    case wire::room_change::access:
      return x.access == wire::room_access::closed ? permission::close : permission::set_access;
    case wire::room_change::quiet:
      return permission::quiet;
    case wire::room_change::transfer:
    case wire::room_change::claim:
    case wire::room_change::managed:
    case wire::room_change::data:
    case wire::room_change::tags:
    case wire::room_change::directory:
    case wire::room_change::sealable:
    case wire::room_change::type:
      return permission::transfer;
    case wire::room_change::history:
      return permission::share_history;
    case wire::room_change::members_mention_all:
      return permission::open_mention_all;
    case wire::room_change::dissolve:
      return permission::dissolve;
    case wire::room_change::keep:
      return permission::set_retention;
    case wire::room_change::inviters:
    case wire::room_change::slow:
    case wire::room_change::newcomers:
      return permission::pace;
  }
  return permission::dissolve;
}

/// Only for the settings that would store an event even for the value that they have.
bool has_value_already(const record::conversation& room, const wire::change_room& x) {
  switch (x.what) {
    case wire::room_change::title:
      return room.title == x.text;
    case wire::room_change::announcement:
      return room.announcement == x.text;
    case wire::room_change::picture:
      return room.picture == 0 && x.text.empty();
    case wire::room_change::access:
      return room.access == x.access;
    case wire::room_change::quiet:
      return room.quiet == x.quiet;
    case wire::room_change::keep:
      return room.keep == x.keep;
    case wire::room_change::inviters:
      return room.inviters == x.inviters;
    case wire::room_change::slow:
      return room.slow == x.seconds;
    case wire::room_change::newcomers:
      return room.newcomers == x.seconds;
    case wire::room_change::members_mention_all:
      return room.members_mention_all == x.members_mention_all;
    default:
      return false;
  }
}

} // namespace

settings_requests::settings_requests(room_state& room, room_log& log, retention_line& kept,
                                     moderation_log& trail)
    : room_(room), log_(log), kept_(kept), trail_(trail) {
  // nop
}

void settings_requests::decide(const waiting_request& x, const wire::change_room& body) {
  if (body.what == wire::room_change::claim)
    return claim(x);
  if ((body.what >= wire::room_change::data && body.what <= wire::room_change::sealable)
      || body.what == wire::room_change::type)
    return change_app_setting(room_, log_, x, body);
  auto needed = permission_for(body);
  if (auto code = room_.allows(*x.from, needed); code != ec::none)
    return log_.refuse(x, code);
  if (needed == permission::pace && room_.rules.upgrading)
    return log_.refuse(x, ec::unsupported);
  auto& now = *room_.conversation;
  if (body.if_changed && has_value_already(now, body))
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  auto changed = [&](wire::event what) { change_conversation(room_, log_, x, std::move(what)); };
  if (!now.type.empty() && needed == permission::open_mention_all)
    return log_.refuse(x, forbidden("this permission is set by the room's type",
                                    "change the permissions of the type instead"));
  auto is_title = body.what == wire::room_change::title;
  auto judged =
    is_title || body.what == wire::room_change::announcement
      ? room_.judge(*x.from, body.text, is_title ? limits::title_bytes : limits::announcement_bytes)
      : judged_text{};
  if (judged.refused)
    return log_.refuse(x, judged.refusal());
  switch (body.what) {
    case wire::room_change::title:
      return rename(x, judged.text);
    case wire::room_change::picture:
      set_picture(room_, log_, x.from->user, body.text);
      return change_in_all_lists(room_, log_, x, {wire::event_kind::picture_changed, {}});
    case wire::room_change::transfer:
      return offer(x, body.text);
    case wire::room_change::announcement:
      now.announcement = judged.text;
      return changed({wire::event_kind::announced, {}, judged.text});
    case wire::room_change::access:
      now.access = body.access;
      now.open = body.access == wire::room_access::open;
      return changed({.kind = wire::event_kind::access_changed, .members{}, .access = body.access});
    case wire::room_change::quiet:
      now.quiet = body.quiet;
      return changed({body.quiet ? wire::event_kind::quieted : wire::event_kind::unquieted, {}});
    case wire::room_change::dissolve:
      mark_dissolved(room_, log_);
      return changed({wire::event_kind::dissolved, {}});
    case wire::room_change::keep:
      now.keep = body.keep;
      changed({.kind = wire::event_kind::keep_changed, .members{}, .keep = body.keep});
      return kept_.look();
    case wire::room_change::inviters:
      now.inviters = body.inviters;
      return changed(
        {.kind = wire::event_kind::inviters_changed, .members{}, .role = body.inviters});
    case wire::room_change::slow:
      now.slow = body.seconds;
      return changed({.kind = wire::event_kind::slow_changed, .members{}, .seconds = body.seconds});
    case wire::room_change::newcomers:
      now.newcomers = body.seconds;
      return changed(
        {.kind = wire::event_kind::newcomers_changed, .members{}, .seconds = body.seconds});
    case wire::room_change::members_mention_all:
      now.members_mention_all = body.members_mention_all;
      return changed(
        {.kind = wire::event_kind::mention_all_changed,
         .members{},
         .role = now.members_mention_all ? wire::room_role::member : wire::room_role::admin});
    case wire::room_change::history:
      return share(x, body.history);
    case wire::room_change::managed:
      return manage(x);
    case wire::room_change::claim:
    case wire::room_change::data:
    case wire::room_change::tags:
    case wire::room_change::directory:
    case wire::room_change::sealable:
    case wire::room_change::type:
      break;
  }
  log_.refuse(x, ec::unsupported);
}

/// Each member has the title in their list.
void settings_requests::rename(const waiting_request& x, std::string_view title) {
  if (!can_tell_all_lists(room_, log_, x, "a room is renamed"))
    return;
  room_.conversation->title = title;
  give_title(*room_.conversation, x.from->user, room_.now.wall);
  change_in_all_lists(room_, log_, x, {wire::event_kind::renamed, {}, title});
}

void settings_requests::share(const waiting_request& x, wire::history_access how) {
  using enum wire::event_kind;
  auto& from = room_.conversation->shared_from;
  auto change = [&](seq_t first, wire::event_kind kind) {
    if (std::exchange(from, first) == first)
      return log_.answer(x, wire::change{room_.id, room_.head, false});
    change_conversation(room_, log_, x, {kind, {}});
  };
  if (how == wire::history_access::joined)
    change(0, history_closed);
  else if (room_.is_sealed())
    log_.answer(x, wire::make_error(ec::sealed_only, "a sealed room cannot share its history"));
  else if (how == wire::history_access::shared)
    change(from != 0 ? from : room_.head + 1, history_shared);
  else if (x.from->is_backend_with(scope::read))
    change(1, past_shared);
  else
    log_.refuse(x, forbidden("only an API key with the scope 'read' can share earlier messages",
                             "use such a key, or set 'history' to 'shared'"));
}

// -- the owner ------------------------------------------------------------------------------

void settings_requests::manage(const waiting_request& x) {
  if (!room_.is_managed_by(*x.from))
    log_.refuse(x, refusals::only_backends_manage());
  else if (room_.conversation->managed)
    log_.answer(x, wire::change{room_.id, room_.head, false});
  else
    make_managed(room_, log_, x);
}

/// Nothing changes until the member claims the room.
void settings_requests::offer(const waiting_request& x, std::string_view to) {
  constexpr std::chrono::microseconds holds = limits::offer_for;
  if (room_.conversation->managed)
    return log_.refuse(x, refusals::has_no_owner());
  auto name = normalize_name(to);
  auto heir = room_.members.current(name ? user_of(*name) : user_id{});
  if (heir == nullptr)
    return log_.refuse(x, ec::not_member, to);
  auto& now = *room_.conversation;
  auto offered = heir->owner ? std::string{} : *name;
  if (offered == offered_to(now, room_.now.trusted()))
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  now.offered_to = offered;
  now.offered_until = heir->owner ? 0 : room_.now.trusted() + holds.count();
  wire::event what{.kind = wire::event_kind::offered, .members{}, .until = now.offered_until};
  if (!heir->owner)
    what.members.emplace_back(offered);
  change_conversation(room_, log_, x, std::move(what));
}

void settings_requests::claim(const waiting_request& x) {
  auto& now = *room_.conversation;
  auto member = room_.members.current(x.from->user);
  if (member == nullptr || room_.is_direct())
    return log_.refuse(x, room_.is_direct() ? refusals::needs_room() : ec::not_member);
  if (now.dissolved)
    return log_.refuse(x, ec::dissolved);
  if (now.managed)
    return log_.refuse(x, refusals::has_no_owner());
  if (member->owner)
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  if (offered_to(now, room_.now.trusted()) != x.from->name && !inherits(*member))
    return log_.refuse(x, forbidden("the room is not offered to you, and you do not inherit it",
                                    "ask its owner to transfer it"));
  for (auto& [user, other] : room_.members.members())
    if (other.owner)
      room_.members.appoint(user, wire::room_role::admin, log_.rows());
  room_.members.appoint(x.from->user, wire::room_role::owner, log_.rows());
  now.offered_to.clear();
  now.offered_until = 0;
  now.orphaned = 0;
  wire::event what{wire::event_kind::appointed, {x.from->name}};
  what.role = wire::room_role::owner;
  trail_.add(*x.from, what);
  change_conversation(room_, log_, x, std::move(what));
}

/// The highest rank inherits a room without an owner. Up to the rank of `member`, those who joined
/// before the owner left come first. The ranks of a deleted type are unknown, so nobody inherits.
bool settings_requests::inherits(const record::member& who) const {
  if (!room_.conversation->type.empty() && room_.type() == nullptr)
    return false;
  auto rank = [this](const record::member& x) {
    auto own = room_.standing_of(x).rank;
    return std::tuple{x.owner, own, own > role_ranks.front() || is_senior(*room_.conversation, x)};
  };
  return std::ranges::none_of(room_.members.members(), [&](const auto& x) {
    return x.second.left == 0 && rank(x.second) > rank(who);
  });
}

} // namespace parley::core
