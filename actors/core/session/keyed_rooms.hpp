#pragma once

#include "schema/identity.hpp"

// The id of a room that is created over HTTP follows from its creator and its Idempotency-Key,
// whichever device or API key asks. Up to release 0.2.0 it also followed from the device, as it
// does for all other clients. Those nonces were odd, so an even one tells the two apart.

namespace parley::core {

/// Returns the nonce of a room for the odd number that stands for an Idempotency-Key.
constexpr uint64_t keyed_room_nonce(uint64_t name) noexcept {
  return name - 1;
}

constexpr bool is_keyed_room_nonce(uint64_t nonce) noexcept {
  return nonce % 2 == 0;
}

/// DO NOT CHANGE: a repeat finds its room by this id.
inline conversation_id keyed_room(user_id creator, uint64_t nonce) {
  return room_conversation(creator, device_id{UINT64_MAX}, nonce);
}

} // namespace parley::core
