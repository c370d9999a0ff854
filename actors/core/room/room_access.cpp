#include "actors/core/room/room_access.hpp"

#include "actors/core/access/access_table.hpp"
#include "schema/identity.hpp"

namespace parley::core {

namespace {

/// Such a request reaches a conversation whose id the node derives, such as a direct chat.
bool is_addressed_to_user(const wire::client_body& x) {
  if (auto report = std::get_if<wire::report>(&x))
    return !report->conversation;
  auto has_user = [](const auto& y) {
    if constexpr (requires { y.user.empty(); })
      return !y.user.empty();
    return false;
  };
  return std::holds_alternative<wire::change_contact>(x)
         || (wire::is_any<wire::send, wire::grow, wire::schedule, wire::commit_keys,
                          wire::set_disappearing>(x)
             && x.visit(has_user));
}

/// Every caller gets `unsupported`, which reveals nothing.
bool is_disabled_search(const room_state& room, const wire::client_body& x) {
  return std::holds_alternative<wire::search>(x) && !room.rules.search;
}

bool is_own_timer(const waiting_request& x) {
  return !x.from->session && wire::is_any<wire::schedule, wire::remind>(x.what.body);
}

/// A watcher's row gives no access, except to repeat a send and to recall own messages.
bool counts_as_stranger(const room_state& room, const record::member& x,
                        const wire::client_body& body) {
  return !has_stay(x) && !room.is_direct()
         && !wire::is_any<wire::send, wire::revise, wire::leave>(body);
}

/// Returns the groups of access::non_members to which the caller belongs.
unsigned non_member_groups(const room_state& room, const origin& who) {
  unsigned result = access::everyone;
  auto add = [&result](access::non_members group, bool belongs) {
    result |= belongs ? group : access::closed;
  };
  auto is_room = room.conversation && !room.is_direct();
  add(access::invitees,
      is_room && room.members.list_of(who.user, room.now.trusted()) == wire::member_list::invited);
  add(access::visitors, is_room && room.conversation->access != wire::room_access::closed);
  add(access::any_service, who.is_service() && !room.is_vacant());
  add(access::writers, who.is_service());
  add(access::moderators, who.is_service() && room.has_row());
  add(access::readers, room.is_read_by(who));
  add(access::managers, room.is_managed_by(who));
  add(access::watchers, room.is_watcher(who));
  return result;
}

} // namespace

ec why_foreign(const room_state& room, const waiting_request& x) {
  auto& who = *x.from;
  if (who.tenant == room.tenant)
    return ec::none;
  auto& body = x.what.body;
  // An unbound service can be a member in many tenants, but each of its requests is in one.
  auto is_outsider = room.members.find(who.user) != nullptr && !(who.is_service() && who.session);
  auto is_feed_of_all_tenants = std::holds_alternative<wire::settle>(body) && !who.bound;
  if (is_outsider || is_feed_of_all_tenants || is_disabled_search(room, body))
    return ec::none;
  if (wire::is_any<wire::create_room, wire::import_batch>(body))
    return ec::conflict;
  return is_addressed_to_user(body) ? ec::unknown_user : ec::unknown_conversation;
}

bool is_hidden_from(const room_state& room, const waiting_request& x) {
  auto& body = x.what.body;
  if (x.from->kind == caller_kind::viewer)
    return !room.is_watcher(*x.from);
  if (auto member = room.members.find(x.from->user);
      member && !counts_as_stranger(room, *member, body))
    return member->name == deleted_name && !wire::is_any<wire::leave, wire::change_contact>(body)
           && !is_own_timer(x);
  if (is_own_timer(x) || is_addressed_to_user(body) || is_disabled_search(room, body))
    return false;
  return (access::rule_for(body).open_to & non_member_groups(room, *x.from)) == 0;
}

} // namespace parley::core
