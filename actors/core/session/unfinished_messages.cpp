#include "actors/core/session/unfinished_messages.hpp"

#include "schema/codec.hpp"
#include "schema/limits/growing.hpp"

#include <utility>

namespace parley::core {

bool unfinished_messages::note(const origin_ptr& from, conversation_id to, const wire::grow& x,
                               time now) {
  std::erase_if(all_, [&](const entry& y) {
    auto same = y.counter == x.counter && y.to == to && y.from->user == from->user;
    return same || now >= y.written_at + limits::growing_silence;
  });
  if (x.step != wire::grow_step::piece)
    return true;
  if (all_.size() >= limits::growing_per_connection)
    return false;
  all_.push_back({from, to, x.counter, now});
  return true;
}

void unfinished_messages::leave(actions& out) {
  for (auto& x : std::exchange(all_, {})) {
    wire::grow last{x.to, {}, x.counter, wire::grow_step::interrupt};
    // A copy, for shards drop the requests of a connection that is gone.
    requests mail{std::make_shared<const origin>(*x.from), {}};
    mail.items.push_back({0, last, wire::encode(wire::client_frame{0, last})});
    out.rooms.push_back({x.to, std::move(mail)});
  }
}

} // namespace parley::core
