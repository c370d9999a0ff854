#pragma once

#include "actors/core/policy/push_scope.hpp"
#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/room_state.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/rooms.hpp"

#include <string_view>
#include <utility>
#include <vector>

// The features that a room's size limits although their requests succeed.

namespace parley::core::is_limited {

/// Only mentions notify.
inline bool push(const room_state& room) noexcept {
  return pushes_only_mentions(room.members.size(), room.type());
}

/// Only mentions by name cause notices and `user.away`.
inline bool notices(const room_state& room) noexcept {
  return room.members.size() > limits::noticed_members;
}

/// A ring notifies like an ordinary message.
inline bool rings(const room_state& room) noexcept {
  return room.members.size() > limits::ringing_members;
}

/// The member list has no cursors, and `readers` is rejected.
inline bool readers(const room_state& room) noexcept {
  return room.members.size() > limits::readers_members;
}

inline bool typing(const audience& online) noexcept {
  return online.size() > limits::typing_members;
}

inline bool receipts(const audience& online) noexcept {
  return online.size() > limits::receipt_members;
}

} // namespace parley::core::is_limited

namespace parley::core {

/// Returns a room's `limited` field. Clients see these names: DO NOT CHANGE one.
inline std::vector<std::string_view> limited_features(const room_state& room,
                                                      const audience& online) {
  std::vector<std::string_view> result;
  for (auto [name, applies] : {std::pair{"push", is_limited::push(room)},
                               {"notices", is_limited::notices(room)},
                               {"rings", is_limited::rings(room)},
                               {"readers", is_limited::readers(room)},
                               {"typing", is_limited::typing(online)},
                               {"receipts", is_limited::receipts(online)}})
    if (applies)
      result.emplace_back(name);
  return result;
}

} // namespace parley::core
