// What is true of a room between two steps. Only tests check it.

#include "actors/core/room/room.hpp"
#include "schema/assertion.hpp"

#include <algorithm>
#include <functional>

namespace parley::core {

void room::check_invariants() const {
  PARLEY_ASSERT(state_.committed_head <= state_.head);
  PARLEY_ASSERT(state_.committed_ordinal <= state_.ordinal);
  PARLEY_ASSERT(state_.ordinal <= state_.head);
  if (failed()) {
    PARLEY_ASSERT(backlog_.empty() && log_.in_flight() == 0);
    return;
  }
  log_.check_invariants();
  if (is_ending()) // It erases its rows without updating its members.
    return;
  PARLEY_ASSERT(before_chore_ <= backlog_.size());
  PARLEY_ASSERT(loaded_ || (state_.head == 0 && !state_.conversation));
  PARLEY_ASSERT(state_.conversation || state_.head == 0);
  PARLEY_ASSERT(state_.first() <= state_.head + 1);
  if (state_.conversation) {
    auto& pins = state_.conversation->pins;
    PARLEY_ASSERT(std::ranges::adjacent_find(pins, std::greater_equal{}) == pins.end());
    PARLEY_ASSERT(pins.empty() || pins.back() <= state_.head);
  }
  state_.members.check_invariants(state_.head);
  PARLEY_ASSERT(std::adjacent_find(online_.begin(), online_.end(), std::greater_equal{})
                == online_.end());
}

/// The appends in flight have exactly the records between the durable head and the head, in order.
void room_log::check_invariants() const {
  PARLEY_ASSERT(!is_building()); // Its responses would wait for the next event.
  auto seq = room_.committed_head;
  uint64_t number = 0;
  for (auto& pending : in_flight_) {
    PARLEY_ASSERT(number < pending->number && pending->number <= appends_);
    number = pending->number;
    for (auto& message : pending->messages) {
      PARLEY_ASSERT(message.seq == seq + 1);
      seq = message.seq;
    }
  }
  PARLEY_ASSERT(seq == room_.head);
}

void roster::check_invariants(seq_t head) const {
  size_t current = 0;
  size_t owners = 0;
  for (auto& [user, member] : members_) {
    current += member.left == 0;
    owners += member.owner;
    PARLEY_ASSERT(std::max(member.joined, member.left) <= last_change_);
    PARLEY_ASSERT(member.left == 0 || !(member.owner || member.admin || member.rests));
    PARLEY_ASSERT(has_resting_ || !member.rests);
    PARLEY_ASSERT(std::max(member.truly.delivered, member.truly.read) <= head);
    PARLEY_ASSERT(std::max(member.shown.delivered, member.shown.read) <= head);
    PARLEY_ASSERT(member.left != 0 || !outsiders_.contains(user));
  }
  PARLEY_ASSERT(current == current_);
  PARLEY_ASSERT(owners <= 1);
}

} // namespace parley::core
