#include "actors/core/room/requests/link_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/refusals.hpp"
#include "schema/identity.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

link_requests::link_requests(room_state& room, room_log& log, lookups& reads, inbox_checks& checks,
                             member_requests& members, moderation_log& trail)
    : room_(room), log_(log), reads_(reads), checks_(checks), members_(members), trail_(trail) {
  // nop
}

bool link_requests::know_links() {
  if (!links_ && !reads_.hold_up())
    reads_.load({{keys::with_prefix(keys::links(room_.id))}}, [this](const rows& found) {
      links_.emplace();
      for (auto& row : found.results[0])
        links_ = record::decode<record::links>(row.value.bytes()).value_or(record::links{});
    });
  return links_.has_value();
}

/// Checks what the room knows. A link that fails only `may_admit` stays in the list, so that
/// an admin can revoke it before its maker is unlocked.
bool link_requests::holds(const record::link& x) const {
  if (x.uses == 0 || room_.now.trusted() >= x.until)
    return false;
  if (!x.backend.empty())
    return !room_.conversation->dissolved;
  auto maker = room_.members.current(x.by);
  return maker != nullptr && (room_.can(*maker) & set_of(permission::invite)) != 0;
}

record::link* link_requests::find(std::string_view code) {
  auto hash = hash_token(code);
  auto link = std::ranges::find_if(
    links_->all, [&](const record::link& x) { return same_secret(x.hash, hash) && holds(x); });
  return link == links_->all.end() ? nullptr : &*link;
}

std::string_view link_requests::maker_of(const record::link& x) const {
  return x.backend.empty() ? room_.members.find(x.by)->name : x.backend;
}

void link_requests::write() {
  if (links_->all.empty())
    log_.rows().erase(keys::links(room_.id));
  else
    log_.rows().put(keys::links(room_.id), record::encode(*links_));
}

// -- coming in ------------------------------------------------------------------------------

bool link_requests::ready(const waiting_request& x, const wire::enter& body) {
  if (!know_links() || !checks_.know_user(x.from->user, x.from->user))
    return false;
  auto link = find(body.code);
  return link == nullptr || checks_.know_user(link->by, link->by);
}

void link_requests::decide(const waiting_request& x, const wire::enter& body) {
  auto user = x.from->user;
  auto inside = !room_.is_direct() && room_.members.current(user) != nullptr;
  if (inside && !body.look) // Also a repeat of the request that took the last use.
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  auto link = find(body.code);
  if (link == nullptr || !members_.may_admit(link->by, link->delegated, *x.from))
    return log_.refuse(x, ec::unknown_conversation);
  if (body.look)
    return log_.answer(x,
                       wire::invitation{room_.id, room_.conversation->title, maker_of(*link),
                                        link->until, static_cast<uint32_t>(room_.members.size())});
  if (members_.keeps_out(x))
    return;
  auto before = room_.members.find(user);
  if (before != nullptr && before->removed && link->created <= before->since)
    return log_.refuse(
      x, forbidden("you were removed after this link was made", "ask for a newer link"));
  if (!members_.let_in(x))
    return;
  --link->uses;
  write();
}

// -- making and revoking --------------------------------------------------------------------

bool link_requests::ready(const waiting_request&, const wire::change_links&) {
  return know_links();
}

void link_requests::decide(const waiting_request& x, const wire::change_links& body) {
  auto& from = *x.from;
  if (room_.is_direct() || (!room_.members.current(from.user) && !room_.is_managed_by(from)))
    return log_.refuse(x, room_.is_direct() ? refusals::needs_room() : ec::not_member);
  if (body.what == wire::link_change::revoke)
    revoke(from, body.id);
  else if (auto code = body.what == wire::link_change::make ? make(from, body) : ec::none;
           code != ec::none)
    return log_.refuse(x, code);
  wire::links result{room_.id};
  auto made = body.code.empty() ? std::string{} : hash_token(body.code);
  for (auto& y : links_->all)
    if (holds(y) && may_see(from, y))
      result.all.push_back({token_name(y.hash), maker_of(y), y.created, y.until, y.uses,
                            y.hash == made ? body.code : std::string_view{}});
  log_.answer(x, std::move(result));
}

bool link_requests::may_see(const origin& who, const record::link& x) const {
  return x.by == who.user || room_.allows(who, permission::see_log) == ec::none;
}

complaint link_requests::make(const origin& from, const wire::change_links& what) {
  if (auto code = room_.allows(from, permission::invite); code != ec::none)
    return code;
  auto& all = links_->all;
  auto hash = hash_token(what.code);
  if (std::ranges::find(all, hash, &record::link::hash) != all.end())
    return ec::none; // A repeat.
  std::erase_if(all, [this](const record::link& x) { return !holds(x); });
  if (all.size() >= limits::links_per_room)
    return ec::too_many_requests;
  std::chrono::microseconds life = std::chrono::seconds{what.seconds};
  if (what.seconds == 0)
    life = limits::link_for;
  auto now = room_.now.trusted();
  all.push_back({std::move(hash), from.user, now, now + life.count(),
                 what.uses == 0 ? limits::link_uses : what.uses,
                 room_.is_managed_by(from) ? from.name : "",
                 from.kind == caller_kind::acting_backend});
  write();
  trail_.add(from, {.kind = wire::event_kind::link_made, .members{}, .until = all.back().until});
  return ec::none;
}

void link_requests::revoke(const origin& from, uint64_t id) {
  auto link = std::ranges::find_if(links_->all, [&](const record::link& x) {
    return token_name(x.hash) == id && may_see(from, x);
  });
  if (link == links_->all.end())
    return;
  trail_.add(from, {wire::event_kind::link_revoked, {maker_of(*link)}});
  links_->all.erase(link);
  write();
}

} // namespace parley::core
