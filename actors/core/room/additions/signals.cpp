#include "actors/core/room/additions/signals.hpp"

#include "actors/core/room/additions/plain_refusal.hpp"
#include "schema/codec.hpp"
#include "schema/limits/additions.hpp"

namespace parley::core {

void signals::decide(const waiting_request& x, const wire::send_signal& body) {
  auto& from = *x.from;
  if (auto wrong = room_.allows_writing(from); wrong != ec::none)
    return log_.refuse(x, wrong);
  if (room_.is_sealed())
    return log_.refuse(x, would_be_plain("signals"));
  if (online_.size() > limits::signalled_members)
    return log_.refuse(x, {ec::too_many_members, "a signal reaches at most "
                                                   + std::to_string(limits::signalled_members)
                                                   + " members who are online"});
  if (!rates_.admits_signal(x))
    return;
  room_.out->answer(from.session, x.what.number, wire::encode_answer(x.what.number, wire::done{}));
  auto news =
    wire::encode_answer(0, wire::signal{room_.id, from.user, from.name, body.kind, body.data});
  online_.tell_some(room_.id, {.bytes = std::move(news), .live = true}, room_.out->tells,
                    [&](user_id to) {
                      return to != from.user && room_.members.current(to) != nullptr
                             && !room_.are_apart(from.user, to);
                    });
}

} // namespace parley::core
