#include "actors/core/room/requests/pin_requests.hpp"

#include "actors/core/room/members/membership.hpp"
#include "schema/limits/rich.hpp"

#include <algorithm>
#include <string>

namespace parley::core {

bool pin_requests::ready(const waiting_request&, const wire::pin_message& body) {
  return !body.pinned || subjects_.know(body.seq);
}

/// An admin may unpin what is older than the admin's stay, or the room's pins could fill up.
void pin_requests::decide(const waiting_request& x, const wire::pin_message& body) {
  if (auto code = room_.allows(*x.from, permission::pin); code != ec::none)
    log_.refuse(x, code);
  else if (body.pinned)
    pin(x, body.seq);
  else if (std::erase(room_.conversation->pins, body.seq) == 0)
    log_.answer(x, wire::change{room_.id, room_.head, false});
  else
    change_conversation(room_, log_, x,
                        {.kind = wire::event_kind::unpinned, .members{}, .target = body.seq});
  subjects_.forget_some();
}

void pin_requests::pin(const waiting_request& x, seq_t seq) {
  if (subjects_.message_for(*x.from, seq) == nullptr)
    return log_.refuse(x, ec::unknown_message);
  auto& pins = room_.conversation->pins;
  std::erase_if(pins, [this](seq_t other) { return !room_.keeps(other); });
  auto at = std::ranges::lower_bound(pins, seq);
  if (at != pins.end() && *at == seq)
    return log_.answer(x, wire::change{room_.id, room_.head, false});
  if (pins.size() >= limits::pins_per_room)
    return log_.refuse(
      x, {ec::too_many_pins,
          "a room has at most " + std::to_string(limits::pins_per_room) + " pinned messages"});
  pins.insert(at, seq);
  change_conversation(room_, log_, x,
                      {.kind = wire::event_kind::pinned, .members{}, .target = seq});
}

} // namespace parley::core
