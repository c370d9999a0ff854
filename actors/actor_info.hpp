#pragma once

#include "actors/contracts.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace parley {

/// What an operator sees of an actor from outside, whatever it is busy with.
template <class Handle>
actor_info info_of(std::string_view kind, const Handle& who, std::string of = {},
                   std::optional<uint64_t> number = {}) {
  actor_info result{kind, who->id(), caf::actor_cast<caf::abstract_actor*>(who), std::move(of)};
  result.number = number;
  if (auto seen = activity_of(who)) {
    auto now = activity::now();
    result.waiting = seen->waiting();
    result.handled = seen->handled();
    result.age = std::chrono::round<std::chrono::milliseconds>(now - seen->born_at());
    result.idle =
      std::chrono::round<std::chrono::milliseconds>(std::max(now - seen->last_at(), {}));
    result.bytes = seen->bytes();
    result.open = seen->open();
    result.times = seen->timer().totals();
    result.pending_wait = seen->timer().pending_wait();
    result.wait = seen->oldest_wait();
  }
  return result;
}

/// Tells the admin query that asked; only admin queries ask such things.
template <class Self, class Answer>
void answer_query(Self* self, Answer&& what) {
  if (auto admin_query = caf::actor_cast<admin_query_actor>(self->current_sender()))
    caf::anon_send(admin_query, std::forward<Answer>(what));
}

} // namespace parley
