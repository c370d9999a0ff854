#include "actors/core/room/members/held_responses.hpp"

#include "schema/limits/engine.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace parley::core {

void held_responses::wait_for(outbox_added& x, std::chrono::microseconds now) {
  auto is_listed = [](const auto& member) { return member.left == 0; };
  if (x.row.kind != wire::conversation_kind::direct
      || std::ranges::none_of(x.row.members, is_listed))
    return;
  if (!held_)
    held_ = std::make_unique<held>(held{now + limits::new_chat_wait});
  held_->versions.insert(x.row.version);
  x.room_waits = true;
}

void held_responses::add(std::vector<parcel>& responses) {
  std::ranges::move(responses, std::back_inserter(held_->responses));
}

void held_responses::on(const outbox_delivered& x, actions& out) {
  if (held_ && held_->versions.erase(x.version) != 0 && held_->versions.empty())
    release(out);
}

void held_responses::release(actions& out) {
  if (auto all = std::exchange(held_, nullptr))
    std::ranges::move(all->responses, std::back_inserter(out.parcels));
}

} // namespace parley::core
