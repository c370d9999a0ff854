#include "actors/core/inbox/delivery/list_places.hpp"

namespace parley::core {

void list_places::count(conversation_id id, const record::mailbox& x) {
  if (x.left != 0) {
    past_.emplace(x.since, id);
  } else if (x.kind == wire::conversation_kind::direct) {
    ++chats_;
  } else {
    ++rooms_;
    if (x.guest)
      guest_in_.emplace(x.since, id);
  }
}

void list_places::discount(conversation_id id, const record::mailbox& x) {
  if (x.left != 0) {
    past_.erase({x.since, id});
  } else if (x.kind == wire::conversation_kind::direct) {
    --chats_;
  } else {
    guest_in_.erase({x.since, id});
    rooms_ -= leaving_.erase(id) == 0;
  }
}

std::optional<conversation_id> list_places::room_to_leave() {
  if (rooms_ <= limits::conversations_per_user || guest_in_.empty())
    return std::nullopt;
  auto id = guest_in_.begin()->second;
  guest_in_.erase(guest_in_.begin());
  leaving_.insert(id);
  --rooms_;
  return id;
}

std::optional<conversation_id> list_places::past_to_forget(time_us time) const {
  auto too_many = past_.size() > limits::conversations_per_user;
  return too_many && past_.begin()->first < time ? std::optional{past_.begin()->second}
                                                 : std::nullopt;
}

} // namespace parley::core
