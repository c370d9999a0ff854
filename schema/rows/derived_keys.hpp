#pragma once

#include "schema/identity.hpp"
#include "schema/keys.hpp"

#include <string_view>

namespace parley {

// Parts of keys that are computed from other values. DO NOT CHANGE: they are on disk.

/// Stands for the seq in the naming rows of a case: no message has it, and no other case.
constexpr seq_t naming_place(seq_t of_case, seq_t record) noexcept {
  return keys::outbox_of_files | (of_case << 24 ^ record);
}

inline token_id id_of_token(std::string_view address) {
  return same_bits<token_id>(keys::user_at_end(hash_token(address).substr(0, sizeof(token_id))));
}

} // namespace parley
