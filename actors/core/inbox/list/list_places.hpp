#pragma once

#include "schema/limits/delivery.hpp"
#include "schema/record.hpp"

#include <array>
#include <numeric>

namespace parley::core {

inline record::list_place place_of(const record::mailbox& x) noexcept {
  using enum record::list_place;
  if (x.left != 0)
    return past;
  if (x.kind == wire::conversation_kind::direct)
    return chat;
  return x.guest && x.added_by_person ? guest_room : room;
}

/// How many conversations of each kind a user's list has, active or resting.
class list_places {
public:
  using enum record::list_place;
  static constexpr size_t kinds = 4;

  uint64_t& operator[](record::list_place x) noexcept {
    return counts_[static_cast<size_t>(x) % kinds];
  }

  /// Counts a conversation as it is now; discount it before it changes.
  void count(const record::mailbox& x) noexcept {
    ++(*this)[place_of(x)];
  }

  void discount(const record::mailbox& x) noexcept {
    --(*this)[place_of(x)];
  }

  uint64_t total() const noexcept {
    return std::accumulate(counts_.begin(), counts_.end(), uint64_t{0});
  }

  bool has_place_for_chat() const noexcept {
    return of(chat) < limits::conversations_per_user;
  }

  bool has_place_for_room() const noexcept {
    return of(room) < limits::conversations_per_user;
  }

  /// Returns true if the oldest guest room has to be left, or the oldest past one to be removed.
  bool has_too_many(record::list_place x) const noexcept {
    return of(x) > (x == past ? limits::past_conversations : limits::guest_rooms_per_user);
  }

private:
  uint64_t of(record::list_place x) const noexcept {
    return counts_[static_cast<size_t>(x)];
  }

  std::array<uint64_t, kinds> counts_{};
};

} // namespace parley::core
