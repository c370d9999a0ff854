#include "actors/core/room/requests/disappearing_requests.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"

#include <algorithm>

namespace parley::core {

bool disappearing_requests::ready(const waiting_request& x, const wire::set_disappearing& body) {
  return room_.conversation || x.from->is_service() || sends_.know_addressee(*x.from, body.user);
}

/// Both views of a new chat wait, so the first message decides who sees it.
void disappearing_requests::decide(const waiting_request& x, const wire::set_disappearing& body) {
  if (!room_.conversation && !x.from->is_service()) {
    auto to = sends_.admit_direct(x, body.user);
    if (!to)
      return;
    make_direct(room_, log_, *x.from, *to, waiting::both);
  }
  if (auto code = may_set(*x.from); code != ec::none)
    return log_.refuse(x, code);
  if (room_.conversation->disappearing_for(x.from->user) == body.seconds)
    return log_.answer(x, wire::change{room_.id, room_.is_direct() ? 0 : room_.head, false});
  set(x, body.seconds);
}

complaint disappearing_requests::may_set(const origin& from) const {
  if (room_.is_direct())
    return room_.participant(from.user) != nullptr
             ? ec::none
             : forbidden("only the two users of a direct chat set its timer",
                         "act for one of them with Parley-As");
  auto code = room_.allows(from, permission::set_timer);
  return code == ec::none && room_.is_live()
           ? forbidden("a live room stores nothing, so it has no disappearing messages",
                       "use an ordinary room")
           : code;
}

/// A switch makes the keys stale, so it counts as a commit of the member who asks for it.
void disappearing_requests::set(const waiting_request& x, uint32_t seconds) {
  auto user = x.from->user;
  auto next = *room_.conversation;
  std::erase_if(next.disappearing_by, [user](auto& y) { return y.user == user; });
  if (!room_.is_direct())
    next.disappearing = seconds;
  else if (seconds != 0)
    next.disappearing_by.push_back({user, seconds});
  if (next.is_sealed() && next.is_disappearing() != room_.conversation->is_disappearing()) {
    if (room_.members.find(user) != nullptr && !keys_.take_turn(x))
      return;
    next.sealing.switched = true;
  }
  *room_.conversation = std::move(next);
  if (!room_.is_direct())
    return change_conversation(
      room_, log_, x,
      {.kind = wire::event_kind::disappearing_changed, .members{}, .seconds = seconds});
  log_.put_conversation();
  log_.answer(x, wire::change{room_.id, 0, false});
}

} // namespace parley::core
