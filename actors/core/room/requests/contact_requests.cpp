#include "actors/core/room/requests/contact_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/timeline/stored_content.hpp"
#include "schema/identity.hpp"

namespace parley::core {

namespace {

/// What cannot be done with an account that was closed.
bool makes_ties(wire::contact_change x) {
  return x == wire::contact_change::request || x == wire::contact_change::accept;
}

bool is_about_block(wire::contact_change x) {
  return x == wire::contact_change::block || x == wire::contact_change::unblock;
}

} // namespace

contact_requests::contact_requests(room_state& room, room_log& log, inbox_checks& checks)
    : room_(room), log_(log), checks_(checks) {
  // nop
}

bool contact_requests::ready(const waiting_request& x, const wire::change_contact& body) {
  std::vector<std::string_view> reaches;
  if (body.what == wire::contact_change::request && !room_.conversation)
    reaches.push_back(body.name);
  auto known = checks_.know_host(x.from->user, reaches);
  return checks_.know_users({body.name}, x.from->user) && known;
}

void contact_requests::decide(const waiting_request& x, const wire::change_contact& body) {
  auto name = *normalize_name(body.name);
  person other{user_of(name), name};
  if (other.first == x.from->user)
    return log_.refuse(x, forbidden("you cannot add or block yourself", "name another user"));
  auto mine = contact_relation::side_of(x.from->user, other.first);
  // A confined user must not learn which names have an account. So that user may block any name,
  // and such a block opens the way for no other change.
  auto is_guess = x.from->confined && x.what.probing && !room_.conversation
                  && room_.relation.as_seen_by(mine).state == wire::contact_state::none;
  if (is_guess && !is_about_block(body.what))
    return refuse_probe(x, log_);
  if (!is_guess && !admits(x, body, other))
    return;
  auto& theirs = checks_.of(other.first);
  if (is_guess ? theirs.closed : !theirs.exists) // A block must not bring the name back.
    other.second = deleted_name;
  auto greeting = room_.judge(*x.from, body.text, limits::greeting_bytes);
  if (greeting.refused || !greeting.flagged.empty()) // A case needs a message.
    return log_.refuse(x, {ec::refused, std::string{has_listed_word}});
  auto before = room_.relation;
  auto next = room_.relation;
  auto done = next.change(mine, body.what, greeting.text, room_.now.trusted());
  if (done.code != ec::none)
    return log_.refuse(x, done.code);
  if (!done.changed)
    return log_.answer(x, wire::change{room_.id, 0, false});
  if (auto code = has_place(body, done, x.from->user, other.first); code != ec::none)
    return log_.refuse(x, code);
  room_.relation = std::move(next);
  person own{x.from->user, x.from->name};
  if (body.what == wire::contact_change::request && !done.befriended) {
    room_.relation.address(mine, other.first);
    note_strangers(room_, log_, {own});
  }
  if (done.befriended && !room_.conversation)
    make_direct(room_, log_, {.user = own.first, .name = own.second}, other);
  tell_contacts(room_, log_, {x, true, checks_.of(own.first).young}, other, before);
  if (before.blocked_by(mine) != room_.relation.blocked_by(mine))
    follow_block(room_, log_, own.first, other);
  if (done.befriended) {
    let_through(room_, log_, own.first, other);
    let_through(room_, log_, other.first, own);
  }
  if (room_.is_sealed())
    done.hellos.clear(); // A greeting is plain, and becomes no message here.
  for (auto& hello : done.hellos) {
    origin from{{}, x.from->user, {}, x.from->role, x.from->name};
    if (hello.from != mine)
      from = {{}, other.first, {}, record::role::person, other.second};
    auto expires = log_.put_expiry(from.user);
    log_.store(from, 0, as_stored(from, {{}, hello.greeting}, expires));
  }
}

/// Refuses the request if the user may not address the other one.
bool contact_requests::admits(const waiting_request& x, const wire::change_contact& body,
                              const person& other) {
  auto strangers = !room_.conversation && room_.relation.state().version == 0;
  if ((strangers || checks_.of(x.from->user).wait_ms != 0) && !checks_.admits(x, log_))
    return false;
  if (!checks_.of(other.first).exists && (strangers || makes_ties(body.what))) {
    log_.refuse(x, ec::unknown_user);
    return false;
  }
  return body.what != wire::contact_change::request || checks_.may_reach(x, other, log_);
}

/// Both lists were asked before; they take whatever comes.
ec contact_requests::has_place(const wire::change_contact& body,
                               const contact_relation::outcome& done, user_id from,
                               user_id other) const {
  auto& mine = checks_.of(from);
  auto& theirs = checks_.of(other);
  if (done.befriended) {
    if (mine.contacts_full || theirs.contacts_full)
      return ec::too_many_contacts;
    auto full = mine.chats_full || theirs.chats_full;
    return full && !room_.conversation ? ec::too_many_conversations : ec::none;
  }
  if (body.what == wire::contact_change::request && mine.asking_full)
    return ec::too_many_requests;
  if (body.what == wire::contact_change::block && mine.blocks_full)
    return ec::too_many_contacts;
  return ec::none;
}

} // namespace parley::core
